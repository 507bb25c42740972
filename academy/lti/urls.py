from django.urls import path

from academy.lti.pages import arrival, courses, launch, setup

app_name = "lti"

urlpatterns = [
    path("lti/login/", launch.login, name="login"),
    path("lti/launch/", launch.launch, name="launch"),
    path("lti/open/", launch.open_window, name="open"),
    path("lti/pick/", launch.pick, name="pick"),
    path("lti/enter/", arrival.enter, name="enter"),
    path("lti/jwks/", setup.keyset, name="keyset"),
    path("lti/register/<str:token>/", setup.register, name="register"),
    path("lti/courses/<int:pk>/", courses.connect, name="connect"),
    path("classes/<int:pk>/lms/", courses.courses, name="courses"),
    path("classes/<int:pk>/lms/<int:course>/", courses.change_course, name="change"),
    path("classes/<int:pk>/lms/<int:course>/<int:column>/", courses.scores, name="scores"),
]
