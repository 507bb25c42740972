"""Opens the class and plans its twelve weeks, which have all passed. It has 20 columns."""

from datetime import timedelta
from decimal import Decimal
from itertools import zip_longest

from django.db import transaction
from django.utils import timezone

from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams import setting
from academy.gradebook import columns
from academy.insight.simulation import demonstration
from academy.insight.simulation.students import Clock
from academy.mail.models import Announcement
from academy.operations.bench.enrolment import QUIZ, draft_exam
from academy.planning import editing
from academy.planning.terms import Term, TermWeek, load_term
from academy.quiz_management import releases
from academy.sample_class import midterm, plan
from lessons.item_bank import variant_stock
from lessons.routes.files import list_routes

ROUTE, SECTIONS = "whole-module", ("Monday", "Tuesday", "Thursday")
QUIZZES = 13
EXERCISE, BRIEF, INCIDENT = "broadcast", "shop-1", "first-night"  # which are homework
EXAM = "Second exam"  # whose results are not released yet
MARKED_BY_HAND = ("Participation", "Project")


@transaction.atomic
def open_class() -> Term:
    instructor, today = demonstration.instructor(), timezone.localdate()
    first_day = today - timedelta(weeks=plan.WEEKS, days=today.weekday())
    school_class = SchoolClass(
        name="The end of a term", opens_on=first_day, closes_on=today + timedelta(days=30)
    )
    members.open_class(instructor, school_class)
    for name in SECTIONS:
        school_class.sections.create(name=name)
    weeks = editing.start(school_class, list_routes()[ROUTE], first_day, plan.WEEKS).weeks
    tasks = [f"exercise:{EXERCISE}", f"brief:{BRIEF}", f"incident:{INCIDENT}"]
    with Clock(weeks[0].starts_at - timedelta(days=1)).instead():
        editing.set_status(school_class, [*choose_quizzes(weeks), *tasks], "homework")
        midterm.set_midterm(school_class, weeks[plan.WEEKS_PAST - 1])
        set_exam(school_class, weeks[-1])
    school_class.quiz_schedules.update(created_at=weeks[0].starts_at)
    releases.release(school_class.quiz_schedules.get(quiz__title=midterm.TITLE), shown=True)
    for title in MARKED_BY_HAND:
        columns.add_column(school_class, title=title, points=Decimal(100), weight=Decimal(1))
    Announcement.objects.bulk_create(
        Announcement(
            school_class=school_class,
            author=instructor,
            subject=f"Week {week.number}",
            text="Read the next lesson before we meet. " * 9,
            is_to_everybody=week.number != plan.WEEKS_PAST,  # one has a row for each reader
        )
        for week in weeks
    )
    term = load_term(school_class)
    assert term
    return term


def choose_quizzes(weeks: tuple[TermWeek, ...]) -> list[str]:
    """Spreads them over the weeks, and leaves out the quiz that a benchmark sets itself."""
    by_week = [
        [entry.key for entry in week.entries if entry.name != QUIZ and plan.is_quick_quiz(entry)]
        for week in weeks
    ]
    return [key for rank in zip_longest(*by_week) for key in rank if key][:QUIZZES]


def set_exam(school_class: SchoolClass, week: TermWeek) -> None:
    """It has no question that needs runs of a lab, because those take long to prepare."""
    simulated = set(variant_stock.select_simulated().values_list("pk", flat=True))
    opens_at = week.starts_at + timedelta(days=4, hours=10)
    closes_at = opens_at + timedelta(hours=2)
    assert school_class.created_by
    setting.set_exam(
        draft_exam(school_class, EXAM, without=simulated),
        school_class.created_by,
        rules={"opens_at": opens_at, "due_at": closes_at, "closes_at": closes_at},
    )
