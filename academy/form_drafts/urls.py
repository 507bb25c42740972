from django.urls import path

from academy.form_drafts import views

app_name = "form_drafts"
urlpatterns = [
    path("save/", views.save, name="save"),
    path("session/", views.session, name="session"),
]
