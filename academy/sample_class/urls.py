from django.urls import path

from academy.sample_class import views

app_name = "sample_class"
urlpatterns = [
    path("sample/", views.explore, name="explore"),
    path("<int:pk>/sample/", views.show_progress, name="progress"),
    path("<int:pk>/sample/remove/", views.remove, name="remove"),
]
