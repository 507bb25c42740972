from django.urls import path

from academy.planning import views

app_name = "planning"

urlpatterns = [
    path("<int:pk>/copy/", views.copy, name="copy"),
    path("<int:pk>/sections/<int:section>/quizzes/", views.section_quizzes, name="section_quizzes"),
    path(
        "<int:pk>/sections/<int:section>/quizzes/<int:schedule>/",
        views.section_quiz,
        name="section_quiz",
    ),
    path("<int:pk>/accommodations/", views.accommodations, name="accommodations"),
    path("<int:pk>/accommodations/<int:enrolment>/", views.accommodation, name="accommodation"),
    path(
        "<int:pk>/accommodations/invited/<int:invitation>/",
        views.invited_accommodation,
        name="invited",
    ),
]
