from django.urls import path

from academy.quiz_management import (
    attempt_views,
    content_views,
    late_views,
    marking_views,
    notice_views,
    release_views,
    result_views,
    views,
)

app_name = "quiz_management"

urlpatterns = [
    path("<int:pk>/quizzes/", views.quizzes, name="quizzes"),
    path("<int:pk>/quizzes/set/", views.set_quiz, name="set"),
    path("<int:pk>/quizzes/<int:schedule>/", views.change, name="change"),
    path("<int:pk>/quizzes/<int:schedule>/release/", release_views.release, name="release"),
    path("<int:pk>/quizzes/<int:schedule>/content/", content_views.show_content, name="content"),
    path("<int:pk>/quizzes/<int:schedule>/changes/", content_views.offer_changes, name="changes"),
    path("<int:pk>/quizzes/<int:schedule>/open/", views.open_assessment, name="assessment"),
    path("<int:pk>/quizzes/<int:schedule>/results/", result_views.show_results, name="results"),
    path("<int:pk>/quizzes/<int:schedule>/curve/", result_views.change_curve, name="curve"),
    path("<int:pk>/quizzes/<int:schedule>/remove/", views.remove, name="remove"),
    path("<int:pk>/quizzes/<int:schedule>/questions/", marking_views.questions, name="questions"),
    path(
        "<int:pk>/quizzes/<int:schedule>/questions/<slug:uid>/", marking_views.begin, name="marking"
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/questions/<slug:uid>/<int:item>/",
        marking_views.answer,
        name="answer",
    ),
    path("<int:pk>/quizzes/<int:schedule>/late/", late_views.show, name="late"),
    path("<int:pk>/quizzes/<int:schedule>/late/accept/", late_views.accept, name="accept_late"),
    path("<int:pk>/quizzes/<int:schedule>/late/give-back/", late_views.give_back, name="give_back"),
    path("<int:pk>/quizzes/<int:schedule>/notices/", notice_views.list_notices, name="notices"),
    path(
        "<int:pk>/quizzes/<int:schedule>/notices/<int:notice>/withdraw/",
        notice_views.withdraw,
        name="withdraw_notice",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/wording/<slug:uid>/",
        notice_views.correct_wording,
        name="wording",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/extend/",
        attempt_views.act,
        {"key": "time"},
        name="extend",
    ),
    path("<int:pk>/quizzes/<int:schedule>/attempts/", attempt_views.attempts, name="attempts"),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/",
        attempt_views.attempt,
        name="attempt",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/mark/<int:slot>/",
        attempt_views.mark,
        name="mark",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/do/",
        attempt_views.act,
        name="deed",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/reopen/",
        attempt_views.act,
        {"key": "reopen"},
        name="reopen",
    ),
    path(
        "<int:pk>/quizzes/<int:schedule>/attempts/<uuid:attempt>/again/",
        attempt_views.again,
        name="again",
    ),
]
