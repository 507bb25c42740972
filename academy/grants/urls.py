from django.urls import path

from academy.grants import views

app_name = "grants"

urlpatterns = [
    path("<int:pk>/exceptions/", views.list_grants, name="list"),
    path("<int:pk>/exceptions/<int:enrolment>/", views.grant, name="student"),
    path("<int:pk>/exceptions/invited/<int:invitation>/", views.grant_to_invited, name="invited"),
]
