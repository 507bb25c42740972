from django.urls import path

from academy.question_bank import dialog_views, quiz_views, views

app_name = "bank"

urlpatterns = [
    path("", views.list_questions, name="list"),
    path("change/", views.change_questions, name="change"),
    path("open/", dialog_views.open_form, name="open"),
    path("save/", dialog_views.save_question, name="save"),
    path("import/", dialog_views.import_questions, name="import"),
    path("export/", dialog_views.export_questions, name="export"),
    path("borrowable/", quiz_views.list_borrowable, name="borrowable"),
    path("candidates/", quiz_views.count_candidates, name="candidates"),
    path("questions/<slug:uid>/", views.show_question, name="question"),
]
