from django.urls import path

from academy.brand.views import show_logo
from academy.site import views

urlpatterns = [
    path("favicon.ico", views.favicon, name="favicon"),
    path("logo.png", show_logo, name="logo"),
    path("theme/", views.theme, name="theme"),
    path("healthz", views.healthz, name="healthz"),
    path("readyz", views.readyz, name="readyz"),
]
