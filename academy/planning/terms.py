"""Reads a class's plan as a `Term`: weeks with their days, and entries with their dates.

An entry opens with its week and is due at 23:59 on the week's last day, unless it has its own
dates. A graded entry always has those of its `QuizSchedule`. Schedules can change outside the plan,
so two things are worked out on every read: a schedule without an item becomes an entry, and an
entry whose date is far from its week is listed in the week of that date.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from functools import cached_property
from typing import Any
from zoneinfo import ZoneInfo

from django.db.models import QuerySet

from academy.classes.access import is_somebody
from academy.classes.models import Membership, Role, SchoolClass
from academy.planning.catalogue import (
    TASKS,
    Course,
    Material,
    describe_quiz,
    find_material,
    load_course,
)
from academy.planning.models import Item, ItemDates, Plan, Week
from academy.quizzes.models import PolicyOverride, QuizSchedule
from academy.quizzes.schedules import placements, policy
from labs.queries import compile_once
from labs.studio.shop import list_chapters
from labs.users import AnyUser
from lessons.access import readers, shared_rows
from lessons.content.quiz_display import Display
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import DEALT
from lessons.routes.steps import Step, name_page, outline_lessons

WEEK = timedelta(days=7)
DUE_TIME = time(23, 59)
NAMES_A_QUIZ = re.compile(r"\b(quiz|check|exam|midterm|final|test|challenges?)\b", re.IGNORECASE)
GRADED = ("homework", "exam")
STATUSES = ("required", "optional", *GRADED)
TOPIC_SHARE_MIN = 0.3  # of a week's minutes, for a further subject in its title
SCHEDULES = "quizzes_quizschedule WHERE school_class_id = %(school_class)s"
ITEMS = "planning_item WHERE plan_id = %(plan)s"
PLAN_VERSION = shared_rows.write_version_query(  # of every row that `read_plan` reads
    [
        "classes_schoolclass WHERE id = %(school_class)s",
        "planning_plan WHERE id = %(plan)s",
        "planning_week WHERE plan_id = %(plan)s",
        ITEMS,
        f"planning_itemdates WHERE item_id IN (SELECT id FROM {ITEMS})",  # noqa: S608
        SCHEDULES,
        f"quizzes_sectiondates WHERE schedule_id IN (SELECT id FROM {SCHEDULES})",  # noqa: S608
        f"lessons_quiz WHERE id IN (SELECT quiz_id FROM {SCHEDULES})",  # noqa: S608
    ]
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    item: Item  # not saved if it stands for a quiz that was set outside the plan
    title: str
    url: str
    lesson: str
    steps: tuple[Step, ...]
    minutes: int  # 0 for a quiz that a page of the same week shows, since the page's include it
    is_missing: bool
    schedule: QuizSchedule | None
    opens_at: datetime | None
    due_at: datetime | None
    closes_at: datetime | None
    has_own_dates: bool  # False if it is simply due with its week
    sections: Mapping[Any, Any]  # by id, the dates of those that have their own
    former_id: int | None = None  # of the section's dates, if the student has those
    listed_in: str = ""  # `lesson`, or the host of an added page
    lesson_title: str = ""  # of that one
    follows_page: bool = False  # a quiz whose page is in the same week
    week_count: int = 1  # the item's, unless the term has fewer weeks before it
    is_excused: bool = False  # for one student; the gradebook excuses graded work

    @property
    def weekly_minutes(self) -> int:
        return self.minutes // self.week_count

    @property
    def key(self) -> str:
        """Unique in a plan, and the same after a move and in a copy of the class."""
        return self.item.key

    @property
    def uid(self) -> str:
        """Unique in the site, for calendars."""
        if self.schedule:
            return f"quiz-{self.schedule.pk}"
        return f"date-{self.former_id or self.item.pk}"

    @property
    def kind(self) -> str:
        return self.item.kind

    @property
    def name(self) -> str:
        return self.item.name

    @property
    def is_reading(self) -> bool:
        return self.kind in ("page", "lesson") or self.follows_page

    @property
    def is_exam(self) -> bool:
        return self.schedule is not None and not self.schedule.is_homework

    @property
    def can_deal(self) -> bool:
        """Whether grading it deals each student a different brief."""
        return (self.kind, self.name) == DEALT

    @property
    def label(self) -> str:
        return label_material(self.kind, self.name, self.title)

    @property
    def status(self) -> str:
        is_optional = self.item.is_optional or self.is_excused
        return self.schedule.noun if self.schedule else "optional" if is_optional else "required"


@dataclass(frozen=True, slots=True, kw_only=True)
class TermWeek:
    pk: int
    number: int | None  # None for a holiday
    first_day: date
    starts_at: datetime
    due_at: datetime
    ends_at: datetime  # when the next week starts
    entries: tuple[Entry, ...] = ()
    begun: tuple[Entry, ...] = ()  # long tasks that are finished in a later week
    own_topic: str = ""

    @property
    def is_holiday(self) -> bool:
        return self.number is None

    @property
    def title(self) -> str:
        return "Holiday" if self.is_holiday else f"Week {self.number}"

    @property
    def topic(self) -> str:
        """The instructor's title, or else the week's main lessons and exams, or else its tasks."""
        if self.own_topic:
            return self.own_topic
        work = [
            entry
            for entry in (*self.entries, *self.begun)
            if entry.minutes and not (entry.item.is_optional or entry.is_missing)
        ]
        minutes: Counter[str] = Counter()
        for entry in [entry for entry in work if entry.is_reading or entry.is_exam] or work:
            minutes[entry.lesson_title if entry.is_reading else entry.title] += entry.weekly_minutes
        least = min(max(minutes.values(), default=0), TOPIC_SHARE_MIN * minutes.total())
        main = {subject for subject, count in minutes.most_common(3) if count >= least}
        return " · ".join(subject for subject in minutes if subject in main)

    @property
    def anchor(self) -> str:
        """Its id on the plan's page."""
        return f"holiday-{self.pk}" if self.is_holiday else f"week-{self.number}"

    @property
    def last_day(self) -> date:
        return self.first_day + timedelta(days=6)

    @property
    def days(self) -> str:
        """Such as "12 to 18 January"."""
        first, last = self.first_day, self.last_day
        month = "" if first.month == last.month else f" {first:%B}"
        return f"{first.day}{month} to {last.day} {last:%B}"

    @property
    def minutes(self) -> int:
        """Without the optional entries."""
        entries = (*self.entries, *self.begun)
        return sum(entry.weekly_minutes for entry in entries if entry.status != "optional")


@dataclass(frozen=True, kw_only=True)
class Term:
    school_class: SchoolClass
    plan: Plan
    weeks: tuple[TermWeek, ...]  # at least one

    @cached_property
    def entries(self) -> tuple[Entry, ...]:
        return tuple(entry for week in self.weeks for entry in week.entries)

    @cached_property
    def steps(self) -> tuple[Step, ...]:
        """Each once, in the order of the plan."""
        unique: dict[Line, Step] = {}
        for entry in self.entries:
            for step in entry.steps:
                unique.setdefault(step.line, step)
        return tuple(unique.values())

    @property
    def week_count(self) -> int:
        return sum(not week.is_holiday for week in self.weeks)

    @property
    def minutes(self) -> int:
        return sum(week.minutes for week in self.weeks)

    def find(self, key: str) -> Entry | None:
        return next((entry for entry in self.entries if entry.key == key), None)

    def find_page(self, name: str) -> Entry | None:
        """The entry of a page such as "8.5/election", or else that of its whole lesson."""
        line = Line("page", name)
        having = (entry for entry in self.entries if any(step.line == line for step in entry.steps))
        return min(having, key=lambda entry: entry.kind != "page", default=None)

    def find_week(self, at: datetime) -> TermWeek | None:
        """None before and after the term."""
        return next((week for week in self.weeks if week.starts_at <= at < week.ends_at), None)


def has_weekly_work(term: Term) -> bool:
    """False for a plan that only holds dates and quizzes, which is too little to follow."""
    if term.plan.route:
        return bool(term.steps)
    return any(one.steps and not (one.schedule or one.item.has_own_dates) for one in term.entries)


def label_material(kind: str, name: str, title: str) -> str:
    """The title, after its kind unless that is obvious."""
    if kind == "brief" and any(chapter.slug == name for chapter in list_chapters()):
        return f"Shop chapter: {title}"
    is_obvious = NAMES_A_QUIZ.search(title) if kind == "quiz" else title.lower().startswith(kind)
    return title if is_obvious or kind not in ("quiz", *TASKS) else f"{kind.capitalize()}: {title}"


def load_term(school_class: SchoolClass, course: Course | None = None) -> Term | None:
    """With the dates of the whole class. None if the class has no plan."""
    plan = Plan.objects.filter(school_class=school_class).first()
    if plan is None:
        return None
    plan.school_class = school_class
    return read_plan(plan, load_course() if course is None else course)


@compile_once
def _list_enrolments(user: int) -> QuerySet[Membership]:
    return (
        Membership.objects.agreed()
        .filter(user=user, school_class__archived_at=None)
        .select_related("school_class__plan")
        .order_by("school_class")
    )


def list_enrolments(user: AnyUser) -> list[Membership]:
    """In open classes and in any role, each with its class and that class's plan."""
    return list(_list_enrolments(user.pk)) if is_somebody(user) else []


def list_terms(
    user: AnyUser, course: Course | None = None, enrolments: Sequence[Membership] | None = None
) -> list[Term]:
    """The plans of the open classes in which the user is a student, with the user's dates."""
    enrolments = [
        enrolment
        for enrolment in (list_enrolments(user) if enrolments is None else enrolments)
        if enrolment.role == Role.STUDENT and hasattr(enrolment.school_class, "plan")
    ]
    if not enrolments:
        return []
    course = outline_lessons(readers.list_readable(user)) if course is None else course
    return [
        personalise(load_shared_term(one.school_class.plan, course), [one])[one.user_id]
        for one in enrolments
    ]


def load_shared_term(plan: Plan, course: Course) -> Term:
    def load() -> Term:  # `plan` was read before the version, so it may be older
        fresh = Plan.objects.select_related("school_class").filter(pk=plan.pk).first()
        return read_plan(fresh or plan, course)

    ids = {"plan": plan.pk, "school_class": plan.school_class_id}
    term = shared_rows.load_shared((plan.pk, course), load, PLAN_VERSION, ids)
    return replace(term, plan=plan, school_class=plan.school_class)


def personalise(term: Term, enrolments: Collection[Membership]) -> dict[int, Term]:
    """Returns each user's term with their section, extra time and extensions, in two queries."""
    by_section = {pk: select_section(term, pk) for pk in {one.section_id for one in enrolments}}
    found = {one.user_id: by_section[one.section_id] for one in enrolments}
    schedules = {entry.schedule.pk: entry.schedule for entry in term.entries if entry.schedule}
    rows = PolicyOverride.objects.filter(schedule__in=schedules, user__in=found).order_by("pk")
    newest = {(row.schedule_id, row.user_id): row for row in rows}
    own = set(newest) | {
        (pk, one.user_id)
        for one in enrolments
        if one.time_factor or one.extra_days
        for pk, schedule in schedules.items()
        if (one.extra_days if schedule.is_homework else one.time_factor)
    }
    placed = placements.of(schedules.values(), {user for _, user in own}) if own else {}
    extended: dict[int, dict[str, Any]] = defaultdict(dict)
    for pk, user in own:
        placement = placed.get((pk, user), placements.USUAL)
        rules = policy.of_schedule(schedules[pk], newest.get((pk, user)), placement)
        extended[user][make_key(schedules[pk])] = rules
    found |= {user: redate(found[user], dates) for user, dates in extended.items()}
    return found | {
        enrolment.user_id: apply_exceptions(found[enrolment.user_id], enrolment.plan_exceptions)
        for enrolment in enrolments
        if enrolment.plan_exceptions
    }


def apply_exceptions(term: Term, exceptions: Mapping[str, str | None]) -> Term:
    """Like an extension, a date to catch up holds while it is the later one."""

    def apply(entry: Entry) -> Entry:
        if entry.schedule or entry.key not in exceptions:
            return entry
        if (written := exceptions[entry.key]) is None:
            return replace(entry, is_excused=True)
        due_at = datetime.fromisoformat(written).astimezone(UTC)
        is_later = entry.due_at is not None and entry.due_at < due_at
        return replace(entry, due_at=due_at, has_own_dates=True) if is_later else entry

    weeks = (replace(week, entries=tuple(map(apply, week.entries))) for week in term.weeks)
    return replace(term, weeks=tuple(weeks))


def select_section(term: Term, section_id: int | None) -> Term:
    """What a student of this section has, unless they have an extension."""
    return redate(
        term,
        {one.key: one.sections[section_id] for one in term.entries if section_id in one.sections},
    )


def redate(term: Term, dates: Mapping[str, Any]) -> Term:
    """A student's term, in which the entries with these keys have other dates."""

    def list_entries(week: TermWeek) -> Iterator[Entry]:
        for entry in week.entries:
            if entry.is_missing:
                continue
            if own := dates.get(entry.key):
                former_id = getattr(own, "former_id", None)
                yield replace(entry, has_own_dates=True, former_id=former_id, **read_dates(own))
            elif entry.schedule or entry.opens_at or entry.due_at:
                yield entry

    weeks = (replace(week, entries=tuple(list_entries(week))) for week in term.weeks)
    return replace(term, weeks=tuple(weeks))


def read_dates(row: Any) -> dict[str, Any]:
    return {name: getattr(row, name, None) for name in placements.DATES}


def find_deadline(row: Any) -> datetime | None:
    """The moment by which a row with dates is placed in a week."""
    return row.due_at or getattr(row, "closes_at", None) or row.opens_at


def make_key(schedule: QuizSchedule) -> str:
    return ":".join(schedule.quiz.line)


def read_plan(plan: Plan, course: Course) -> Term:
    weeks = date_weeks(plan.weeks.all(), plan.first_day, plan.school_class.zone)
    rows = plan.school_class.quiz_schedules.filter(ungraded_at=None).select_related("quiz")
    schedules = {make_key(one): one for one in rows.prefetch_related("section_dates")}
    items = {item.key: item for item in plan.items.all()}
    for key, schedule in schedules.items():
        kind, name = schedule.quiz.line
        items.setdefault(key, Item(plan=plan, kind=kind, name=name))
    sections: dict[int | None, dict[int, Any]] = defaultdict(dict)
    for own in ItemDates.objects.filter(item__plan=plan):
        sections[own.item_id][own.section_id] = own

    materials = {key: find_material(item.kind, item.name, course) for key, item in items.items()}
    entries: dict[int, list[Entry]] = defaultdict(list)
    for key, item in items.items():
        week = place_item(item, schedules.get(key), weeks)
        entries[week.pk].append(
            make_entry(item, materials[key], schedules.get(key), week, sections[item.pk])
        )
    filled = (replace(week, entries=count_quizzes_once(entries[week.pk])) for week in weeks)
    return Term(school_class=plan.school_class, plan=plan, weeks=spread_entries(filled))


def spread_entries(weeks: Iterable[TermWeek]) -> tuple[TermWeek, ...]:
    """Lists each long task also in the teaching weeks before its own."""
    spread: list[TermWeek] = []
    for week in weeks:
        entries = list(week.entries)
        for place, entry in enumerate(week.entries):
            if entry.item.week_count > 1:
                taught = [n for n, other in enumerate(spread) if not other.is_holiday]
                earlier = taught[1 - entry.item.week_count :]
                entries[place] = replace(entry, week_count=len(earlier) + 1)
                for n in earlier:
                    spread[n] = replace(spread[n], begun=(*spread[n].begun, entries[place]))
        spread.append(replace(week, entries=tuple(entries)))
    return tuple(spread)


def date_weeks(rows: Iterable[Week], first_day: date, zone: ZoneInfo) -> list[TermWeek]:
    def find_moment(day: date, clock: time) -> datetime:
        return datetime.combine(day, clock, zone).astimezone(UTC)

    weeks, number = [], 0
    for n, row in enumerate(rows):
        day = first_day + n * WEEK
        number += not row.is_holiday
        weeks.append(
            TermWeek(
                pk=row.pk,
                own_topic=row.topic,
                number=None if row.is_holiday else number,
                first_day=day,
                starts_at=find_moment(day, time.min),
                due_at=find_moment(day + timedelta(days=6), DUE_TIME),
                ends_at=find_moment(day + WEEK, time.min),
            )
        )
    return weeks


def place_item(item: Item, schedule: QuizSchedule | None, weeks: Sequence[TermWeek]) -> TermWeek:
    """Homework is often due a few days after its week, so a date may lie in the following one."""
    at = find_deadline(schedule or item)
    week = next((week for week in weeks if week.pk == item.week_id), None)
    if week and (at is None or week.starts_at <= at < week.ends_at + WEEK):
        return week
    at = at or (schedule.created_at if schedule else weeks[0].starts_at)
    return next((week for week in weeks if at < week.ends_at), weeks[-1])


def make_entry(
    item: Item,
    material: Material | None,
    schedule: QuizSchedule | None,
    week: TermWeek,
    sections: Mapping[int, Any],
) -> Entry:
    if schedule:
        dates, has_own_dates = read_dates(schedule), schedule.due_at != week.due_at
        sections = {own.section_id: own for own in schedule.section_dates.all()}
    elif has_own_dates := item.has_own_dates:
        dates = read_dates(item)
    else:
        dates = {"opens_at": week.starts_at, "due_at": week.due_at, "closes_at": None}
    if schedule and material is None and item.kind == "quiz":
        material = describe_quiz(schedule.quiz, schedule.time_limit_s)
    lost = str(schedule.quiz) if schedule else f"{item.kind.capitalize()} {item.name}"
    shown = material or Material(title=lost)
    is_unset_exam = item.kind == "quiz" and not schedule and not any(s.page for s in shown.steps)
    return Entry(
        item=item,
        title=shown.title,
        url=shown.url,
        lesson=shown.lesson,
        listed_in=shown.host or shown.lesson,
        lesson_title=shown.lesson_title,
        steps=shown.steps,
        minutes=sum(step.minutes for step in shown.steps),
        is_missing=material is None or is_unset_exam,
        schedule=schedule,
        has_own_dates=has_own_dates,
        sections=sections,
        **dates,
    )


def count_quizzes_once(entries: Sequence[Entry]) -> tuple[Entry, ...]:
    pages = {step.line for entry in entries for step in entry.steps if step.kind == "page"}

    def is_on_a_page(step: Step) -> bool:
        return step.page is not None and name_page(step.lesson, step.page) in pages

    return tuple(
        replace(
            entry,
            follows_page=True,
            minutes=entry.minutes if entry.steps[0].display == Display.NONE else 0,
        )
        if entry.kind == "quiz" and any(map(is_on_a_page, entry.steps))
        else entry
        for entry in entries
    )
