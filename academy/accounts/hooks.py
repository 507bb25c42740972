"""Hooks into classes, quizzes and LTI, which this package may not import."""

from datetime import datetime
from typing import Any, Protocol

from django.db.models import QuerySet
from django.http import HttpRequest

from academy.accounts.models import User
from labs.hooks import Hook


class Invitation(Protocol):
    def accept(self, request: HttpRequest, user: User) -> None: ...


@Hook
def find_invitation(path: str) -> Invitation | None:
    """The open invitation to a class that has this address."""
    raise NotImplementedError


@Hook
def select_class_staff() -> QuerySet[Any]:
    """The enrolments of instructors and assistants."""
    raise NotImplementedError


@Hook
def select_students(user: User) -> QuerySet[Any]:
    """The enrolments of students in the classes that the user may manage."""
    raise NotImplementedError


@Hook
def select_writing() -> QuerySet[Any, Any]:
    """The attempts that are being written in a room, as one column of JSON."""
    raise NotImplementedError


@Hook
def has_lms_login(user: User) -> bool:
    """Whether a launch from an LMS can log this account in."""
    raise NotImplementedError


@Hook
def is_in_attempt(user_id: Any, begun_before: datetime) -> bool:
    """Whether the user is writing a graded attempt, or may still be reading its receipt."""
    raise NotImplementedError


@Hook
def prepare_adoption(guest: User, user: User) -> None:
    """Resolves the conflicts between a guest's attempts and the account's."""
    raise NotImplementedError
