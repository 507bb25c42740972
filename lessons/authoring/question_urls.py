"""The URLs that the editor's dialogs for questions and diagrams call."""

from django.urls import path

from lessons.authoring import diagram_form, exchange_views, question_forms

urlpatterns = [
    path("lessons/diagrams/preview/", diagram_form.preview_diagram, name="diagram_preview"),
    path("lessons/questions/open/", question_forms.open_form, name="question_open"),
    path("lessons/questions/check/", question_forms.check_question, name="question_check"),
    path("lessons/questions/bank/upload/", exchange_views.read_bank, name="question_bank_read"),
    path(
        "lessons/questions/bank/compose/",
        exchange_views.compose_quizzes,
        name="question_bank_compose",
    ),
    path("lessons/questions/bank/export/", exchange_views.export_quiz, name="question_bank_export"),
]
