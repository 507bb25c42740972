from django.urls import path

from academy.monitoring import views

app_name = "monitoring"

urlpatterns = [
    path("metrics", views.metrics, name="metrics"),
    path("statusz", views.report_status, name="status"),
    path("monitoring/", views.page, name="page"),
    path("monitoring/series/", views.series, name="series"),
]
