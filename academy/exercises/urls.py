from django.urls import include, path
from django.views.generic import RedirectView

from academy.exercises import actions, change_views, remote, tokens, views

app_name = "exercises"

workspace = [
    path("", views.editor, name="editor"),
    path("save/", actions.save, name="save"),
    path("upload/", actions.upload, name="upload"),
    path("versions/", views.version_list, name="versions"),
    path("versions/<uuid:id>/", views.difference, name="difference"),
    path("submissions/<uuid:id>/", views.result, name="result"),
    path("submissions/<uuid:id>/player/", views.player, name="player"),
    path("submissions/<uuid:id>/cancel/", actions.cancel, name="cancel"),
]

urlpatterns = [
    path("exercises/", RedirectView.as_view(url="/practice/exercises/"), name="track"),
    path("exercises/<slug:slug>/", include(workspace)),
    path("exercises/<slug:slug>/schedule/", actions.check_schedule, name="schedule"),
    path("exercises/<slug:slug>/solution/", views.solution, name="solution"),
    path("exercises/<slug:slug>/changes/", change_views.practise, name="changes"),
    path("exercises/<slug:slug>/changes/<int:slot>/", change_views.practise, name="changes"),
    path(
        "exercises/<slug:slug>/changes/<int:slot>/run/",
        change_views.watch_practice,
        name="practice_run",
    ),
    path("attempts/<uuid:pk>/<int:slot>/change/", change_views.watch_answer, name="change_run"),
    path("exercises/<slug:slug>/hand-in/upload/", remote.hand_in, name="hand_in"),
    path("exercises/<slug:slug>/verdicts/<uuid:id>/", remote.read_verdict, name="verdict"),
    path("exercises/<slug:slug>/starter/", views.download_starter, name="starter"),
    path("accounts/tokens/", tokens.page, name="tokens"),
    path("accounts/tokens/<int:pk>/revoke/", tokens.revoke, name="revoke_token"),
    path("attempts/<uuid:pk>/<int:slot>/code/", include(workspace)),
]
