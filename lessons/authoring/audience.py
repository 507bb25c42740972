"""Choosing who can read an instructor's own lesson."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring.admin_pages import build_lesson_context
from lessons.content import course_files
from lessons.models import Audience, Lesson

EFFECTS: dict[str, str] = {
    Audience.DATED: "Once it is planned, students can read it from its week or date in their "
    "class’s plan. "
    "It is reserved for the classes of the instructor in charge of the lesson.",
    Audience.CLASSES: "Students can read it as soon as their class’s plan contains it.",
    Audience.EVERYONE: "It is on the home page and in the search for every visitor.",
}


class AudienceForm(forms.Form):
    audience = forms.ChoiceField(choices=Audience.choices)


def choose_audience(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    rights.require_publisher(request, lesson)
    is_built_in = course_files.is_built_in(lesson.number)
    form = AudienceForm(request.POST or None)
    if not is_built_in and form.is_valid():
        rights.take_hold(request.user, lesson)
        lesson.audience = form.cleaned_data["audience"]
        lesson.save(update_fields=["audience"])
        messages.success(request, f"Saved. {describe_audience(lesson)}")
        return redirect("admin:lessons_lesson_change", lesson.pk)
    context = build_lesson_context(admin, request, lesson, f"Who can read {lesson}") | {
        "is_built_in": is_built_in,
        "form": form,
        "choices": [(value, label, EFFECTS[value]) for value, label in Audience.choices],
    }
    return TemplateResponse(request, "admin/lessons/audience.html", context)


def describe_audience(lesson: Lesson) -> str:
    when = "" if lesson.published_id else "The lesson is not published. When it is: "
    return f"{when}{EFFECTS[lesson.audience]}"
