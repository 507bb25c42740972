"""Whose workspace an address means, and who may read solutions."""

import uuid
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.cache import never_cache

from academy.classes.access import STAFF, may_open_classes
from academy.classes.models import Membership, Role
from academy.exercises.workspaces import Workspace
from academy.quizzes.pages.attempts import asks
from academy.quizzes.pages.drafts import item_of
from labs.exercises import registry
from labs.exercises.definition import Exercise
from labs.users import AnyUser
from lessons.access.rights import may_write

type View = Callable[..., HttpResponse]


def exercise_or_404(slug: str) -> Exercise:
    try:
        return registry.find(slug)
    except KeyError as error:
        raise Http404("There is no such exercise.") from error


def in_workspace(view: View) -> View:
    """Gives the view the asker's own workspace. No address names that of somebody else."""

    @asks
    def in_attempt(request: HttpRequest, pk: uuid.UUID, slot: int, **rest: Any) -> HttpResponse:
        item = item_of(request, pk, slot)
        exercise = exercise_or_404(item.dealt.get("program", ""))
        return view(request, Workspace(user=request.user, exercise=exercise, item=item), **rest)

    @never_cache
    @wraps(view)
    def found(request: HttpRequest, slug: str = "", **rest: Any) -> HttpResponse:
        if not slug:
            return in_attempt(request, **rest)
        return view(request, Workspace(user=request.user, exercise=exercise_or_404(slug)), **rest)

    return found


def may_read_solutions(user: AnyUser) -> bool:
    """Authors and instructors; assistants unless they are students of another class."""
    if may_write(user) or may_open_classes(user):
        return True
    enrolments = Membership.objects.agreed().filter(user=user.pk, school_class__archived_at=None)
    roles = set(enrolments.values_list("role", flat=True))
    return Role.STUDENT not in roles and not roles.isdisjoint(STAFF)
