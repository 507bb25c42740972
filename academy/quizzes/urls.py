from django.urls import path

from academy.quizzes.inline.views import answer_question
from academy.quizzes.pages import (
    assignments,
    attempts,
    checks,
    clock,
    door,
    drafts,
    files,
    labs,
    quizzes,
    replays,
)
from academy.quizzes.pages.clock_socket import ClockConsumer

app_name = "quizzes"

urlpatterns = [
    path("quizzes/", quizzes.mine, name="mine"),
    path("classes/<int:pk>/waiting/room/", door.enter_class, name="enter_class"),
    path("quizzes/<slug:name>/", quizzes.quiz, name="quiz"),
    path("quizzes/<slug:name>/begin/", quizzes.begin, name="begin"),
    path("quizzes/<slug:name>/note/", assignments.show_note, name="note"),
    path("quizzes/<slug:name>/<int:slot>/", answer_question, name="inline"),
    path("attempts/<uuid:pk>/", attempts.attempt, name="attempt"),
    path("attempts/<uuid:pk>/status/", attempts.status, name="status"),
    path("attempts/<uuid:pk>/clock/", clock.clock, name="clock"),
    path("attempts/<uuid:pk>/submit/", drafts.submit, name="submit"),
    path("attempts/<uuid:pk>/drafts/", drafts.save_together, name="drafts"),
    path("attempts/<uuid:pk>/abandon/", attempts.abandon, name="abandon"),
    path("attempts/<uuid:pk>/<int:slot>/draft/", drafts.draft, name="draft"),
    path("attempts/<uuid:pk>/<int:slot>/upload/", attempts.asks(files.upload), name="upload"),
    path("attempts/<uuid:pk>/<int:slot>/file/", files.download, name="file"),
    path("attempts/<uuid:pk>/<int:slot>/check/", checks.check, name="check"),
    path("attempts/<uuid:pk>/<int:slot>/again/", checks.again, name="again"),
    path("attempts/<uuid:pk>/<int:slot>/lab/", attempts.asks(labs.lab), name="lab"),
    path("attempts/<uuid:pk>/<int:slot>/lab/begin/", labs.begin, name="begin_run"),
    path("attempts/<uuid:pk>/<int:slot>/lab/runs/", labs.create_run, name="runs"),
    path("attempts/<uuid:pk>/<int:slot>/lab/choose/", labs.choose, name="choose_run"),
    path("attempts/<uuid:pk>/<int:slot>/lab/verdict/", attempts.asks(labs.verdict), name="verdict"),
    path(
        "attempts/<uuid:pk>/<int:slot>/replay/",
        attempts.asks(replays.replay_prediction),
        name="replay",
    ),
]

websocket_urlpatterns = [path("ws/attempts/<uuid:pk>/", ClockConsumer.as_asgi())]
