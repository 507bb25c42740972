from django.urls import include, path

from academy.exams.invigilation import projector, views

app_name = "invigilation"

live = [
    path("", views.show_live, name="live"),
    path("rows/", views.refresh_live, name="rows"),
    path("code/", projector.show_code, name="code"),
    path("time/", views.add_time_for_all, name="time"),
    path("notice/", views.send_notice, name="notice"),
    path("<int:enrolment>/", views.help_student, name="student"),
]

urlpatterns = [path("<int:pk>/quizzes/<int:schedule>/live/", include(live))]
