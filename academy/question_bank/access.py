"""Which questions the bank shows to an instructor."""

from django.db.models import Q, QuerySet
from django.shortcuts import get_object_or_404

from academy.accounts.models import User
from academy.classes.access import managed_by
from academy.quizzes.schedules.visibility import list_examined
from lessons.item_bank import selection
from lessons.item_bank.standalone import select_quizzes
from lessons.models import Question


def select_listed(user: User) -> QuerySet[Question]:
    """Those that the user can put into an exam, and their own withdrawn ones."""
    return hide_examined(user, Q(pk__in=selection.select_usable(user)))


def find_question(user: User, uid: str) -> Question:
    """Also finds one that a fellow instructor has set in the user's class. Raises Http404."""
    is_set = select_quizzes(uid).filter(schedules__school_class__in=managed_by(user)).exists()
    visible = hide_examined(user, Q(uid=uid)) if is_set else select_listed(user)
    return get_object_or_404(visible.select_related("lesson", "owner", "current"), uid=uid)


def hide_examined(user: User, wanted: Q) -> QuerySet[Question]:
    """An instructor can be a student in another class, whose exams they must not see."""
    hidden = Q(uid__in=list_examined(user), is_private=True)
    return Question.objects.filter((wanted & ~hidden) | Q(owner=user))
