from django.urls import path

from academy.planning import (
    lesson_weeks,
    page_views,
    plan_views,
    views,
)

app_name = "planning"

urlpatterns = [
    path("add-lesson/", lesson_weeks.add_lesson, name="add_lesson"),
    path("<int:pk>/plan/", plan_views.plan, name="plan"),
    path("<int:pk>/plan/start/", plan_views.start, name="start"),
    path("<int:pk>/plan/add/", plan_views.add, name="add"),
    path("<int:pk>/plan/item/", plan_views.item, name="item"),
    path("<int:pk>/plan/skip-page/", page_views.skip_page, name="skip_page"),
    path("<int:pk>/plan/include-page/", page_views.include_page, name="include_page"),
    path("<int:pk>/plan/add-page/", page_views.add_page, name="add_page"),
    path("<int:pk>/copy/", views.copy, name="copy"),
    path("<int:pk>/sections/<int:section>/quizzes/", views.section_quizzes, name="section_quizzes"),
    path(
        "<int:pk>/sections/<int:section>/quizzes/<int:schedule>/",
        views.section_quiz,
        name="section_quiz",
    ),
]
