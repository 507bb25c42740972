from django.urls import path

from academy.exams import paper_views, puzzle_views, quiz_views, views

app_name = "exams"
EXAM = "<int:pk>/exams/<int:exam_id>"

urlpatterns = [
    path("<int:pk>/exams/", views.list_exams, name="list"),
    path("<int:pk>/exams/new/", views.create_exam, name="new"),
    path("<int:pk>/exams/from/<slug:name>/", quiz_views.examine_quiz, name="from_quiz"),
    path("<int:pk>/exams/private/<slug:name>/", quiz_views.offer_publishing, name="publish_quiz"),
    path("<int:pk>/quizzes/<int:schedule>/exam/", views.find_exam, name="find"),
    path("<int:pk>/quizzes/<int:schedule>/print/", paper_views.print_quiz, name="print_quiz"),
    path("<int:pk>/quizzes/<int:schedule>/puzzles/", puzzle_views.check_puzzles, name="puzzles"),
    path(f"{EXAM}/", views.show_exam, name="exam"),
    path(f"{EXAM}/outline/", views.change_outline, name="outline"),
    path(f"{EXAM}/edit/", views.edit_exam, name="edit"),
    path(f"{EXAM}/add/", views.add_questions, name="add"),
    path(f"{EXAM}/programs/", views.show_programs, name="programs"),
    path(f"{EXAM}/set/", views.set_exam, name="set"),
    path(f"{EXAM}/preview/", paper_views.preview_exam, name="preview"),
    path(f"{EXAM}/print/", paper_views.list_versions, name="print"),
    path(f"{EXAM}/print/papers/", paper_views.show_papers, {"show_key": False}, name="papers"),
    path(f"{EXAM}/print/keys/", paper_views.show_papers, {"show_key": True}, name="keys"),
]
