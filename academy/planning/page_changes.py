"""Keeps plans whole when a lesson is published with other pages.

A page that was cut from a planned one joins it, with its week, its status and its dates. A page
with new content joins the plans that had all of the lesson.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from auditlog.context import disable_auditlog
from django.db.models import F

from academy.classes import members
from academy.planning.copies import clone
from academy.planning.models import Item, Plan
from lessons.content.pages import Page


def follow_pages(
    number: str, old: Sequence[Page], new: Sequence[Page], splits: Mapping[str, str]
) -> None:
    """For LESSONS_PAGES_CHANGED, within its transaction. `splits` gives the old section that each
    new one was cut from.
    """
    items = Item.objects.filter(kind="page", name__startswith=f"{number}/")
    for plan in Plan.objects.filter(pk__in=items.values("plan")).order_by("school_class"):
        members.lock(plan.school_class_id)
        with disable_auditlog():  # the lesson's revision is the entry for them
            add_pages(number, list(items.filter(plan=plan)), old, new, splits)


def add_pages(
    number: str,
    items: Sequence[Item],
    old: Sequence[Page],
    new: Sequence[Page],
    splits: Mapping[str, str],
) -> None:
    before = {find_page(old, read_anchor(item)): item for item in items}
    after = {find_page(new, read_anchor(item)): item for item in items}
    lost = [item for item in items if find_page(new, read_anchor(item)) is None]
    had_all = all(page in before for page in old if not page.optional)
    previous, last = None, {item.pk: item for item in items}  # each item's latest follower
    for page in new:
        if page in after:
            previous = after[page]
            continue
        sources = [one for id in page.sections if (one := find_page(old, splits.get(id, id)))]
        if any(one.id == page.id for one in old):
            continue  # the instructor left it out
        model = next((before[one] for one in sources if one in before), None)
        if not sources and had_all and not page.optional:
            model = previous or items[0]
        if model is None:
            continue
        if model in lost:  # its heading has another id now
            lost.remove(model)
            model.name = f"{number}/{page.id}"
            model.save(update_fields=["name"])
        else:
            last[model.pk] = copy_item(model, f"{number}/{page.id}", page, last[model.pk])
        previous = model


def read_anchor(item: Item) -> str:
    return item.name.partition("/")[2]


def find_page(pages: Sequence[Page], anchor: str) -> Page | None:
    return next((page for page in pages if anchor in (page.id, *page.anchors)), None)


def copy_item(model: Item, name: str, page: Page, after: Item) -> Item:
    after.refresh_from_db(fields=["position"])
    later = Item.objects.filter(week=after.week_id, position__gt=after.position)
    later.update(position=F("position") + 1)
    is_optional = model.is_optional or page.optional
    made = clone(model, name=name, position=after.position + 1, is_optional=is_optional)
    for own in model.section_dates.all():
        clone(own, item_id=made.pk, former_id=None)
    return made
