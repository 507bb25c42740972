"""Changing a plan's items. Each public function is one transaction, locks the class first, and
raises Refused.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date, datetime, timedelta
from typing import Any, cast

from auditlog.context import disable_auditlog
from django.db import transaction

from academy.audit.models import record
from academy.classes import holds, members, sections
from academy.classes.models import SchoolClass, Section
from academy.gradebook import categories
from academy.planning import class_days, section_dates
from academy.planning.balance import divide_steps, starts_optional
from academy.planning.catalogue import (
    Course,
    find_material,
    index_course,
    list_checks,
    load_course,
    load_public_course,
)
from academy.planning.models import ITEMS_MAX, NAME_MAX, Item, Plan, Week
from academy.planning.postponing import Postponement
from academy.planning.terms import (
    GRADED,
    WEEK,
    Entry,
    Term,
    TermWeek,
    find_deadline,
    load_term,
    read_plan,
)
from academy.quiz_management import graded_items, scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.content.route_lines import Kind, Line
from lessons.routes.files import Route
from lessons.routes.steps import Step, list_steps

UNFIT = {
    "homework": "Only a public quiz, an exercise, a brief, an incident or a lab with "
    "challenges can be homework.",
    "exam": "An exam asks what students cannot practise. To make one of a public quiz, choose its "
    "title and then Exam.",
}


@transaction.atomic
def start(school_class: SchoolClass, route: Route | None, first_day: date, week_count: int) -> Term:
    """Replaces the plan. Graded items, named dates and items with their own dates stay, and move as
    far as the first day does.
    """
    held, course = members.lock_open(school_class.pk), load_public_course()
    slug = route.slug if route else ""
    if before := load_term(held):
        Postponement(term=before).move_term(first_day)
    with disable_auditlog():  # one entry says more than hundreds
        plan, _ = Plan.objects.update_or_create(
            school_class=held, defaults={"first_day": first_day, "route": slug}
        )
        plan.items.filter(has_own_dates=False, section_dates=None).exclude(kind="date").delete()
        old = list(plan.weeks.values_list("pk", flat=True))
        weeks = Week.objects.bulk_create(Week(plan=plan, position=n) for n in range(week_count))
        for n, pk in enumerate(old):
            plan.items.filter(week=pk).update(week=weeks[min(n, week_count - 1)])
        plan.weeks.filter(pk__in=old).delete()
    kept = set(plan.items.values_list("kind", "name"))
    steps = [
        step
        for step in (list_steps(route, course) if route else ())
        if step.line not in kept and not (step.kind == "page" and ("lesson", step.lesson) in kept)
    ]
    items = [
        item for item in draft_items(steps, weeks, course) if (item.kind, item.name) not in kept
    ]
    check_size(len(kept) + len(items))
    Item.objects.bulk_create(items)
    class_days.follow_plan(held)
    if route:
        categories.add_defaults(held)
    record(held, "started a plan", {"route": ["", slug], "weeks": ["", str(week_count)]})
    return read_plan(plan, course)


def draft_items(steps: Sequence[Step], weeks: Sequence[Week], course: Course) -> list[Item]:
    """A page's checks that the route lacks follow it as optional items, ready to be graded."""
    on_route = {step.line for step in steps}
    items: dict[Line, Item] = {}
    for week, own in zip(weeks, divide_steps(steps, len(weeks), course), strict=True):
        optional = {}
        for step in own:
            optional[step.line] = starts_optional(step)
            optional |= {line: True for line in list_checks(step, course) if line not in on_route}
        for position, line in enumerate(optional):
            items[line] = Item(
                plan=week.plan,
                week=week,
                position=position,
                kind=line.kind,
                name=line.name,
                is_optional=optional[line],
                week_count=items[line].week_count + 1 if line in items else 1,
            )
    return list(items.values())


def lock_term(school_class: SchoolClass) -> Term:
    """Also stores what reading works out, so every entry is a row in the week that shows it."""
    term = load_term(members.lock_open(school_class.pk))
    if term is None:
        raise Refused("This class has no plan yet.")
    for week in term.weeks:
        store_order(week, [entry.item for entry in week.entries])
    return term


def store_order(week: TermWeek, items: Sequence[Item]) -> None:
    changed = []
    for n, item in enumerate(items):
        if (item.week_id, item.position) != (week.pk, n):
            item.week_id, item.position = week.pk, n
            changed.append(item)
    Item.objects.bulk_update([item for item in changed if item.pk], ["week", "position"])
    for item in changed:
        if item.pk is None:
            item.save()


def get_week(term: Term, pk: int) -> TermWeek:
    for week in term.weeks:
        if week.pk == pk:
            return week
    raise Refused("That week is no longer in the plan.")


def get_entries(term: Term, keys: Collection[str]) -> list[Entry]:
    """In the order of the plan."""
    found = [entry for entry in term.entries if entry.key in keys]
    if len(found) < len(set(keys)):
        raise Refused("Somebody removed this from the plan in the meantime.")
    return found


def check_size(item_count: int) -> None:
    if item_count > ITEMS_MAX:
        raise Refused(f"A plan can have at most {ITEMS_MAX:,} items.")


@transaction.atomic
def add(school_class: SchoolClass, week_pk: int, keys: Sequence[str], before: str = "") -> int:
    """Returns how many were new. Without `before`, each goes where the course would have it."""
    term, course = lock_term(school_class), load_course()
    week = get_week(term, week_pk)
    held = {entry.key for entry in term.entries}
    new = [make_item(term.plan, key, course) for key in dict.fromkeys(keys) if key not in held]
    check_size(len(held) + len(new))
    materials = (find_material(item.kind, item.name, course) for item in new)
    holds.check_available(school_class, [one.lesson for one in materials if one])
    rank = {f"{kind}:{name}": n for n, (kind, name) in enumerate(index_course(course))}
    items = [entry.item for entry in week.entries]
    for item in new:
        later = (
            n
            for n, other in enumerate(items)
            if (
                other.key == before
                if before
                else rank.get(other.key, -1) > rank.get(item.key, len(rank))
            )
        )
        items.insert(next(later, len(items)), item)
    store_order(week, items)
    return len(new)


def make_item(plan: Plan, key: str, course: Course) -> Item:
    kind, _, name = key.partition(":")
    is_name = 0 < len(name) <= NAME_MAX and name.isprintable()
    if not is_name or find_material(kind, name, course) is None:
        raise Refused(f"The course has no “{key[:60]}”. It may have been withdrawn.")
    return Item(plan=plan, kind=kind, name=name)


@transaction.atomic
def move(
    school_class: SchoolClass, keys: Collection[str], week_pk: int, before: str = ""
) -> tuple[list[Entry], TermWeek, Postponement]:
    """To the end of the week, unless `before` is in it. Dates move by as many weeks. Graded work
    whose deadline has passed stays where it is.
    """
    term = lock_term(school_class)
    target, moved = get_week(term, week_pk), add_quizzes(term, get_entries(term, keys))
    moved_keys = {entry.key for entry in moved}
    change = Postponement(term=term)
    for week in term.weeks:
        for entry in week.entries:
            if entry.key in moved_keys and week.pk != target.pk:
                change.shift_entry(entry, count_days(entry, week, target), is_chosen=True)
                if entry.schedule and has_passed(entry):
                    moved_keys.remove(entry.key)
    moved = [entry for entry in moved if entry.key in moved_keys]
    present = [entry.key for entry in target.entries]
    at = present.index(before) if before in present else len(present)
    first, last = (
        [entry for entry in part if entry.key not in moved_keys]
        for part in (target.entries[:at], target.entries[at:])
    )
    store_order(target, [entry.item for entry in (*first, *moved, *last)])
    return moved, target, change


def has_passed(dates: Any) -> bool:
    at = find_deadline(dates)
    return at is not None and at <= policy.now()


def count_days(entry: Entry, source: TermWeek, target: TermWeek) -> int:
    """An entry whose date lies outside the term is listed in the first or last week."""
    at = find_deadline(entry) or source.starts_at
    weeks_off = (at - source.starts_at) // WEEK
    return (target.first_day - source.first_day).days - (0 if weeks_off == 1 else 7 * weeks_off)


def add_quizzes(term: Term, entries: Iterable[Entry]) -> list[Entry]:
    """The entries, each page with its quizzes of the same week, unless those are graded."""
    keys = {entry.key for entry in entries}
    pages = {
        (one.item.week_id, one.lesson, one.steps[0].page)
        for one in term.entries
        if one.key in keys and one.kind == "page" and one.steps
    }

    def follows(one: Entry) -> bool:
        is_over = one.has_own_dates and has_passed(one)  # it may have been graded until then
        is_plain_quiz = one.kind == "quiz" and not (one.schedule or one.is_missing or is_over)
        return is_plain_quiz and (one.item.week_id, one.lesson, one.steps[0].page) in pages

    return [entry for entry in term.entries if entry.key in keys or follows(entry)]


@transaction.atomic
def spread(school_class: SchoolClass, key: str, week_count: int) -> None:
    [entry] = get_entries(lock_term(school_class), [key])
    entry.item.week_count = week_count
    entry.item.save()


def find_kind(school_class: SchoolClass, entry: Entry) -> str:
    """The one of GRADED that the entry has or can get, if any. Work that once counted keeps its."""
    if entry.kind in ("lesson", "date"):
        return ""
    schedule = entry.schedule or graded_items.find_schedule(school_class, name_line(entry))
    return schedule.noun if schedule else graded_items.find_kind(name_line(entry))


def name_line(entry: Entry) -> Line:
    return Line(cast(Kind, entry.kind), entry.name)


@transaction.atomic
def set_status(school_class: SchoolClass, keys: str | Collection[str], status: str) -> list[Entry]:
    """Returns the entries that have the status now, because not everything can be graded."""
    term = lock_term(school_class)
    entries = get_entries(term, [keys] if isinstance(keys, str) else keys)
    if is_graded := status in GRADED:
        entries = [entry for entry in entries if find_kind(school_class, entry) == status]
        if not entries:
            raise Refused(UNFIT[status])
    for entry in entries if is_graded else add_quizzes(term, entries):
        if is_graded and not entry.schedule:
            grade(term, entry)
        elif not is_graded and entry.schedule:
            ungrade(entry, entry.schedule)
        entry.item.is_optional = status == "optional"
        entry.item.save()
    return entries


def grade(term: Term, entry: Entry) -> None:
    """The schedule takes over the item's own dates and those of its sections. Work that students
    took and that has closed stays closed, unless the item was given a new date.
    """
    item, line = entry.item, name_line(entry)
    kept = graded_items.find_schedule(term.school_class, line)
    is_redated = item.due_at is not None and not has_passed(item)
    if kept and has_passed(kept) and scheduling.attempts_at(kept) and not is_redated:
        graded_items.restore(kept)
    else:
        dates = choose_graded_dates(entry, get_week(term, item.week_id), item.opens_at, item.due_at)
        schedule = graded_items.grade(term.school_class, line, **dates)
        for own in item.section_dates.all():
            due_at = own.due_at or dates["due_at"]
            own_dates = {"opens_at": own.opens_at or dates["opens_at"], "due_at": due_at}
            section_dates.change(schedule, own.section, own_dates | {"closes_at": due_at})
    item.section_dates.all().delete()
    item.has_own_dates, item.opens_at, item.due_at = False, None, None


def choose_graded_dates(
    entry: Entry, week: TermWeek, opens_at: datetime | None, due_at: datetime | None
) -> dict[str, Any]:
    """Students may work ahead, except in an exam, and in a dealt brief, which has few attempts."""
    due_at = due_at or week.due_at
    if due_at <= policy.now():
        raise Refused(
            f"“{entry.label}” would be due in the past, so nobody could hand it in. Graded work "
            "needs a later week or date."
        )
    is_exam = entry.kind == "quiz" and not any(step.page for step in entry.steps)
    if opens_at is None and (is_exam or entry.can_deal):
        opens_at = min(week.starts_at, due_at - timedelta(days=1))
    return {"opens_at": opens_at, "due_at": due_at}


def ungrade(entry: Entry, schedule: QuizSchedule) -> None:
    """The item takes the dates back. A deadline that has passed no longer follows its week."""
    if schedule.quiz.is_from_bank:
        raise Refused(f"“{schedule.quiz}” is an exam, so it is either graded or not in the plan.")
    item, keeps_dates = entry.item, entry.has_own_dates or has_passed(entry)
    item.opens_at, item.due_at = (entry.opens_at, entry.due_at) if keeps_dates else (None, None)
    item.has_own_dates = bool(item.opens_at or item.due_at)
    for section_id, own in entry.sections.items():
        dates = {"opens_at": own.opens_at, "due_at": own.due_at or own.closes_at}
        item.section_dates.update_or_create(section_id=section_id, defaults=dates)
    graded_items.ungrade(schedule)


@transaction.atomic
def set_dates(
    school_class: SchoolClass,
    key: str,
    section: Section | None,
    opens_at: datetime | None,
    due_at: datetime | None,
) -> None:
    """Without either date, a section has the class's dates again, and the class has the week's."""
    term = lock_term(school_class)
    [entry] = get_entries(term, [key])
    item, dates = entry.item, {"opens_at": opens_at, "due_at": due_at}
    week = get_week(term, item.week_id)
    if entry.schedule and section:
        raise Refused(f"“{entry.label}” is graded now, so set this among the dates of its quiz.")
    if entry.schedule:
        graded_items.move(entry.schedule, **choose_graded_dates(entry, week, opens_at, due_at))
    elif section is None:
        item.has_own_dates = (opens_at, due_at) not in ((None, None), (None, week.due_at))
        item.opens_at, item.due_at = (opens_at, due_at) if item.has_own_dates else (None, None)
        item.save()
    elif opens_at or due_at:
        sections.lock(section)
        item.section_dates.update_or_create(section=section, defaults=dates)
    else:
        item.section_dates.filter(section=section).delete()
