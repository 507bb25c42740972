"""The frame of an assessment's page: its title, its facts and the links to its five parts.

A page extends `assessments/frame.html`, has a `schedule` or a draft `exam` in its context, and is
listed in `PARTS`. The frame only hides links: every view checks access itself.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.urls import ResolverMatch, reverse

from academy.classes.access import Access
from academy.classes.tabs import Link
from academy.formats.plurals import counted
from academy.gradebook import grid, paper_marks, total
from academy.quiz_management import overview
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.regrades import corrections
from academy.quizzes.schedules import policy

LIVE_AHEAD = timedelta(hours=1)  # before the opening, when the room fills
OWN = "quiz_management"
# The view that opens each part, and then the other views and namespaces that belong to it.
PARTS = {
    "Questions": (f"{OWN}:content", f"{OWN}:changes", "exams"),
    "Settings": (f"{OWN}:change", f"{OWN}:students", f"{OWN}:student", "exams:set"),
    "Live": (
        "invigilation:live",
        "invigilation",
        *(f"{OWN}:{name}" for name in ("notices", "wording", "late", "accept_late", "give_back")),
    ),
    "Marking": (f"{OWN}:questions", OWN, "class_regrades", "exams:puzzles"),
    "Results": (f"{OWN}:results", f"{OWN}:curve", f"{OWN}:release", "insight"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Frame:
    title: str
    facts: list[str]
    parts: list[Link]  # without a URL while the exam is a draft
    schedule: QuizSchedule | None = None


def find_part(match: ResolverMatch) -> str:
    parts = {name: part for part, names in PARTS.items() for name in names}
    return parts.get(match.view_name) or parts.get(match.namespace, "")


def locate_part(schedule: QuizSchedule, part: str) -> str:
    return reverse(PARTS[part][0], args=[schedule.school_class_id, schedule.pk])


def choose_part(schedule: QuizSchedule) -> str:
    """The part that matters now."""
    now, rules = policy.now(), policy.of_schedule(schedule, None)
    numbers = overview.numbers(schedule.school_class).get(schedule.quiz_id, overview.NO_NUMBERS)
    if schedule.is_homework:
        return "Marking" if numbers["review"] else "Results"
    is_released = bool(schedule.released_at or schedule.marks_released_at)
    if schedule.mode == Mode.PAPER:
        if is_released:
            return "Results"
        is_ahead = rules.opens_at and now < rules.opens_at
        return "Questions" if is_ahead and not paper_marks.load_scores(schedule) else "Marking"
    if numbers["running"]:
        return "Live"
    if not numbers["made"] and rules.opens_at and now < rules.opens_at - LIVE_AHEAD:
        return "Questions"
    if rules.goes_on(now) and not (is_released or schedule.ungraded_at):
        return "Live"
    is_unchecked = schedule.withholds_marks
    return "Marking" if numbers["review"] or is_unchecked else "Results"


def build_frame(schedule: QuizSchedule, may: Access, current: str) -> Frame:
    may_change = may.manage and not schedule.school_class.archived
    parts = [
        Link(label=part, url=locate_part(schedule, part), is_current=part == current)
        for part in PARTS
        if may_change or part != "Settings"
        if not (schedule.is_homework and part == "Live" and part != current)
    ]
    facts = list(list_facts(schedule))
    return Frame(title=str(schedule.quiz), facts=facts, parts=parts, schedule=schedule)


def build_draft_frame(exam: Any, current: str) -> Frame:
    views = {"Questions": "exams:exam"}
    if not exam.school_class.archived:
        views["Settings"] = "exams:set"
    urls = {part: reverse(views[part], args=[exam.school_class_id, exam.pk]) for part in views}
    return Frame(
        title=exam.title,
        facts=["draft", counted(exam.minutes, "minute"), "students cannot see it"],
        parts=[
            Link(label=part, url=urls.get(part, ""), is_current=part == current) for part in PARTS
        ],
    )


def list_facts(schedule: QuizSchedule) -> Iterator[str]:
    yield "homework" if schedule.is_homework else f"exam, {schedule.get_mode_display()}"
    if schedule.time_limit_s and not schedule.is_homework:
        yield counted(schedule.time_limit_s // 60, "minute")
    if not schedule.quiz.task:
        points = corrections.describe_points(schedule)
        yield "1 point" if points == "1" else f"{points} points"
    columns = grid.list_columns(schedule.school_class)
    shares = total.compute_shares(columns)
    for column in columns:
        if column.schedule_id == schedule.pk:
            yield f"{100 * shares.get(column, 0):.0f} % of the grade"
    if schedule.ungraded_at:
        yield "no longer graded"
