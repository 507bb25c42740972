"""The requests of a class, as its staff see them."""

from typing import Any

from django.db.models import Case, Q, QuerySet, When
from django.urls import reverse

from academy.classes.access import Access
from academy.classes.models import Membership, SchoolClass
from academy.gradebook.open_work import Check, Link
from academy.gradebook.section_filter import ALL, EVERYBODY, MINE, SectionFilter
from academy.help_requests.models import HelpRequest
from academy.quizzes.models import AttemptItem, QuizSchedule, State
from academy.quizzes.pages import presentation
from academy.quizzes.schedules.visibility import find_hidden
from labs.users import User
from lessons.item_bank import question_store

URGENT = Q(item__attempt__state=State.IN_PROGRESS, item__attempt__school_class__isnull=False)


def choose_default_section(may: Access) -> str:
    """Instructors see all sections, so no request is left to nobody."""
    return ALL if may.manage else MINE


def select_requests(
    school_class: SchoolClass, section: SectionFilter = EVERYBODY
) -> QuerySet[HelpRequest]:
    requests = HelpRequest.objects.filter(school_class=school_class)
    if section.ids is not None:
        chosen = Q(section=None) if None in section.ids else Q(section__in=section.ids)
        students = Membership.with_dropped.filter(chosen, school_class=school_class)
        requests = requests.filter(user__in=students.values("user"))
    return requests.select_related("user", "closed_by", "item__attempt")


def select_open(
    school_class: SchoolClass, section: SectionFilter = EVERYBODY
) -> QuerySet[HelpRequest]:
    """Those from attempts in progress come first, then those that were passed on, and then
    the oldest.
    """
    waiting = select_requests(school_class, section).filter(closed_at=None)
    return waiting.order_by(
        Case(When(URGENT, then=0), When(passed_on_at=None, then=2), default=1), "pk"
    )


def select_reports() -> QuerySet[HelpRequest]:
    """The mistakes that students without a class have reported to the site's authors."""
    return HelpRequest.objects.filter(school_class=None).select_related("item__attempt")


def find_schedule(asked: HelpRequest) -> QuizSchedule | None:
    """The exam or the homework that a request is about, if that can be told."""
    schedules = QuizSchedule.objects.filter(school_class=asked.school_class_id)
    if asked.item:
        return schedules.filter(quiz=asked.item.attempt.quiz_id).first()
    kind, name, *_ = asked.place.split(":")
    return schedules.filter(quiz__name=name).first() if kind == "question" else None


def check_class(school_class: SchoolClass, **signal: Any) -> Check:
    """Receives `checks_wanted`."""
    return Check(
        title="Unanswered questions and regrade requests",
        consequence="The marks count as they are now.",
        links=[
            Link(
                f"{school_class.name_of(asked.user)}: {asked.title}",
                reverse("help_requests:reply", args=[school_class.pk, asked.pk]),
                "regrade request" if asked.is_regrade else "",
            )
            for asked in select_open(school_class)
        ],
    )


def build_row(asked: HelpRequest, reader: User) -> presentation.Row | None:
    """The attached variant. An assistant can be a student elsewhere, so a practice question is
    hidden from them here whenever a lesson would hide it.
    """
    version = asked.question_version
    if version is None or (
        not asked.graded_attempt and find_hidden(reader, [version.question.uid])
    ):
        return None
    item = asked.item or AttemptItem(slot=1)
    item.question_version, item.dealt = version, asked.dealt
    row = presentation.Row(item=item, **presentation.show_answer(item, asked.answer, asked.typed))
    row.question = question_store.load_question(version, asked.dealt)
    row.key = row.kind.key_view(row.question, asked.dealt)
    return row
