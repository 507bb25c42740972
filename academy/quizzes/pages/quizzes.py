"""Quizzes for students: what there is, and beginning one."""

from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.classes.access import STAFF
from academy.classes.models import Membership, SchoolClass
from academy.quizzes.attempts import lifecycle
from academy.quizzes.homework import jobs as homework
from academy.quizzes.pages import assignments, available_quizzes, door
from academy.quizzes.pages.attempts import whole
from academy.quizzes.preparation import demand
from academy.quizzes.schedules import layouts
from academy.site.refusals import Refused
from labs.queries import compile_once, take_first
from labs.users import AnyUser, LoggedInRequest
from lessons.access.rights import may_write
from lessons.access.snapshots import use_snapshot
from lessons.course.outlines import may_read_quiz
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Quiz


def known(request: HttpRequest, name: str) -> Quiz:
    """A quiz exists for the readers of its lesson, and an exam only for authors. Both also exist
    for the members of a class that has set them, and an exam from the bank for nobody else.
    """
    found, user = take_first(_list_named(name)), request.user
    if found is None or not (is_listed_for(found, user) or is_set_for(found, user)):
        raise Http404("There is no such quiz.")
    return found


@compile_once
def _list_named(name: str) -> QuerySet[Quiz]:
    return Quiz.objects.select_related("lesson").filter(name=name).order_by()


def is_listed_for(found: Quiz, user: AnyUser) -> bool:
    if found.is_exam:
        return not found.is_from_bank and may_write(user)
    return may_read_quiz(user, found)


def is_set_for(found: Quiz, user: AnyUser) -> bool:
    return bool(_list_setting_classes(found, user.pk))


@compile_once
def _list_setting_classes(quiz: Quiz, user: int | None) -> QuerySet[Membership, Any]:
    own = Membership.objects.agreed().filter(user=user, school_class__quiz_schedules__quiz=quiz)
    return own.order_by().values_list("school_class")


@require_safe
@never_cache
@use_snapshot()
def quiz(request: HttpRequest, name: str) -> HttpResponse:
    """What a quiz is, by which rules each class of the asker takes it, and the attempts
    there were.
    """
    found = known(request, name)
    if not (found.is_asked or found.task or found.schedules.exists()):
        raise Http404("There is no such quiz.")
    page = {"quiz": found, **available_quizzes.of_quiz(request.user, found)}
    left_out = {uid for offer in page["offers"] for uid in offer.schedule.left_out}
    slots = page["offers"][0].schedule.slots if page["offers"] else found.slots
    page["asked"] = Quiz(slots=layouts.leave_out(slots, left_out))
    if found.is_from_bank and not page["offers"]:
        staff = Membership.objects.agreed().filter(user=request.user.pk, role__in=STAFF)
        taught = found.schedules.filter(school_class__in=staff.values("school_class")).last()
        if taught:
            return redirect("quiz_management:assessment", taught.school_class_id, taught.pk)
    page["homework"] = [
        one for one in page["offers"] if one.schedule.is_homework and not one.refused
    ]
    if found.is_from_bank:
        return render(request, "quizzes/exam.html", page)
    if not found.task:
        demand.prepare_quiz(found)
        page["is_held_back"] = not may_read_quiz(request.user, found)
        return render(request, "quizzes/quiz.html", page)
    task, is_dealt = assignments.find_task(found), found.line == DEALT
    if task and not (page["offers"] or page.get("former")):
        return redirect(task.url)
    return render(request, "quizzes/assignment.html", page | {"task": task, "is_dealt": is_dealt})


@login_required
@require_safe
@never_cache
@use_snapshot()
def mine(request: LoggedInRequest) -> HttpResponse:
    """All quizzes set for the asker, and the attempts there were."""
    return render(request, "quizzes/mine.html", available_quizzes.of_user(request.user))


@require_POST
def begin(request: HttpRequest, name: str) -> HttpResponse:
    """Go on with the attempt in progress or begin one. Practice makes a visitor a guest, as
    starting a lab does.
    """
    found = known(request, name)
    if not request.POST.get("class") and request.user.pk:
        homework.follow_work(request.user.pk, name)  # for results from before an upgrade
        if task := found.task and assignments.find_task(found):
            return redirect(task.url)
    school_class = None
    if request.POST.get("class"):
        if not request.user.is_authenticated:
            return redirect("account_login")
        school_class = get_object_or_404(
            SchoolClass, pk=whole(request.POST["class"]), memberships__user=request.user
        )
    if response := door.take_code(cast(LoggedInRequest, request), found, school_class):
        return response
    user = ensure_user(request)
    try:
        made = lifecycle.begin(user, found, school_class)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:quiz", name)
    return redirect(assignments.locate_work(made))
