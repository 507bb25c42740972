"""Keeps plans whole when a lesson is published with other pages.

An item follows its page, and a page that was cut from it joins it, with its week, its status and
its dates. The item of a deleted page stays, hidden from students, since the page may come back. A
page with new content joins the plans that had all of the lesson.
"""

from collections.abc import Iterator
from dataclasses import replace

from auditlog.context import disable_auditlog

from academy.accounts.models import User
from academy.classes import members
from academy.classes.access import name_classes
from academy.classes.models import Membership
from academy.planning.models import Item, Plan
from academy.planning.openings import select_items, select_lessons
from academy.planning.page_items import copy_item
from lessons.content.page_changes import Comparison, CoursePage, PageChange
from lessons.models import Lesson


def list_uses(number: str, asker: User | None) -> Iterator[tuple[str, str]]:
    classes = name_classes(asker)
    items = select_items().filter(number=number, plan__school_class__in=classes)
    for name, school_class in items.values_list("name", "plan__school_class"):
        yield name, f"the plan of {classes[school_class]}"


def follow_pages(comparison: Comparison) -> None:
    """Runs within the transaction that publishes the pages."""
    items = select_items().filter(number=comparison.number)
    lesson = Lesson.objects.get(number=comparison.number)
    if lesson.stores_added_pages:
        comparison = ignore_drafted_pages(comparison, lesson)
    for plan in Plan.objects.filter(pk__in=items.values("plan")).order_by("school_class"):
        members.lock(plan.school_class_id)
        with disable_auditlog():  # the lesson's revision is the entry for them
            follow_exceptions(plan, comparison)
            follow_withheld_pages(plan, comparison)
            follow_changes(plan, comparison)
            if not lesson.stores_added_pages:
                add_fresh_pages(plan, comparison)


def ignore_drafted_pages(comparison: Comparison, lesson: Lesson) -> Comparison:
    """A page that one class adds inherits no items, even if it quotes or replaces another page."""
    drafted = {f"{lesson.number}/{id}" for plan in lesson.plans.all() for id in plan.drafted_pages}
    changes = (
        replace(change, parts=tuple(part for part in change.parts if part.name not in drafted))
        for change in comparison.changes
        if not (change.successor and change.successor.name in drafted)
    )
    return replace(comparison, changes=tuple(changes))


def follow_exceptions(plan: Plan, comparison: Comparison) -> None:
    """A student's exception does not spread to a planned page into which theirs is merged."""
    planned = set(plan.items.filter(kind="page").values_list("name", flat=True))
    origins = {
        f"page:{heir.name}": f"page:{change.old.name}"
        for change in comparison.changes
        for heir in change.heirs
        if change.fate != "merged" or heir.name not in planned
    }
    enrolments = Membership.with_dropped.filter(school_class=plan.school_class_id)
    for enrolment in enrolments.filter(plan_exceptions__isnull=False).order_by("pk"):
        own = enrolment.plan_exceptions or {}
        if added := {new: own[old] for new, old in origins.items() if old in own}:
            renamed = set(origins.values()) - origins.keys()
            enrolment.plan_exceptions = {key: own[key] for key in own.keys() - renamed} | added
            enrolment.save(update_fields=["plan_exceptions"])


def follow_withheld_pages(plan: Plan, comparison: Comparison) -> None:
    plan.refresh_from_db(fields=["withheld_pages"])  # it was read before the class was locked
    changes = (change for change in comparison.changes if change.old.name in plan.withheld_pages)
    if heirs := {heir.name for change in changes for heir in change.heirs}:
        plan.withheld_pages = sorted(heirs.union(plan.withheld_pages))
        plan.save(update_fields=["withheld_pages"])


def follow_changes(plan: Plan, comparison: Comparison) -> None:
    number = comparison.number
    # Planning a limited lesson admits the class to it, which only its instructor may decide.
    allowed = {number, *select_lessons(plan.school_class_id).values_list("number", flat=True)}
    stored = dict(plan.items.filter(kind="page").values_list("name", "pk"))
    whole = plan.items.filter(kind="lesson", name=number).first()
    for change in sorted(comparison.changes, key=lambda change: change.fate == "merged"):
        successor, page = change.successor, change.old.page
        if successor and successor.number not in allowed:
            successor = None
        names = {f"{number}/{anchor}" for anchor in (page.id, *page.anchors)}
        for item in plan.items.filter(pk__in=[stored[name] for name in names & stored.keys()]):
            for part in reversed(change.parts):
                copy_item(item, part)
            if successor and all(item.name != heir.name for heir in change.heirs):
                rename_item(item, successor.name, change)
        if whole and successor and successor.number != number and not page.optional:
            copy_item(whole, successor)


def rename_item(item: Item, name: str, change: PageChange) -> None:
    """If the plan has that page already, one item stays, and is required if either was."""
    if twin := Item.objects.filter(plan=item.plan_id, kind="page", name=name).first():
        # A newer twin of a moved page was added when the other lesson gained that page.
        if change.fate == "merged" or twin.pk < item.pk:
            item, twin = twin, item
            item.is_optional &= twin.is_optional
        twin.delete()
    item.name = name
    item.save(update_fields=["name", "is_optional"])


def add_fresh_pages(plan: Plan, comparison: Comparison) -> None:
    items = {item.name: item for item in plan.items.filter(kind="page")}
    pages = [CoursePage(comparison.number, page) for page in comparison.pages if not page.optional]
    known = [entry.name for entry in pages if entry.page not in comparison.fresh]
    if known and all(name in items for name in known):
        previous = items[known[0]]
        for entry in pages:
            previous = items.get(entry.name) or copy_item(previous, entry)
