"""The page on which instructors add modules, give them titles, and put lessons in order."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring.admin_pages import build_site_context
from lessons.course import modules
from lessons.models import Lesson, Module

NUMBER_MAX = 99  # a lesson's number has two digits before its point


class ModuleForm(forms.Form):
    number = forms.IntegerField(
        min_value=0, max_value=NUMBER_MAX, help_text="Modules appear in the order of their numbers."
    )
    title = forms.CharField(max_length=100)


def manage_course(admin: Any, request: LoggedInRequest) -> HttpResponse:
    """Shows and changes the modules. Readers see every change at once, so it needs the right to
    publish.
    """
    rights.require_publisher(request)
    lessons = list(Lesson.objects.all())
    by_number: dict[int, tuple[Module, list[Lesson]]] = {
        number: (module, []) for number, module in modules.load_modules().items()
    }
    by_number |= {
        module.number: (module, members) for module, members in modules.group_lessons(lessons)
    }
    form = ModuleForm(initial={"number": min(max(by_number) + 1, NUMBER_MAX)})
    if request.method == "POST" and "number" not in request.POST:
        return move_lesson(request)
    if request.method == "POST":
        form = ModuleForm(request.POST)
        if form.is_valid() and "add" in request.POST and form.cleaned_data["number"] in by_number:
            form.add_error("number", "There is a module with this number already.")
        if form.is_valid():
            return change_module(request, **form.cleaned_data)
    context = build_site_context(admin, request, "Modules") | {
        "modules": [by_number[number] for number in sorted(by_number)],
        "too_early": list(modules.find_misordered_lessons(lessons)),
        "form": form,
    }
    return TemplateResponse(request, "admin/lessons/course.html", context)


def change_module(request: HttpRequest, number: int, title: str) -> HttpResponse:
    if "remove" not in request.POST:
        module, _ = Module.objects.update_or_create(number=number, defaults={"title": title})
        messages.success(request, f"Saved {module}.")
    elif not any(lesson.module == number for lesson in Lesson.objects.all()):
        Module.objects.filter(number=number).delete()
        messages.success(request, f"Removed module {number}.")
    return redirect("admin:lessons_lesson_course")


def move_lesson(request: HttpRequest) -> HttpResponse:
    """Moves a lesson up or down. The button keeps the focus, so that the keyboard can move it
    further.
    """
    direction = "up" if "up" in request.POST else "down"
    pk = request.POST.get(direction, "")
    lesson = (
        modules.move_lesson(int(pk), -1 if direction == "up" else 1) if pk.isdecimal() else None
    )
    return redirect(f"{request.path}#{direction}-{lesson.pk}" if lesson else request.path)
