"""Gives single pages their items in a plan. The caller holds the lock of the class."""

from django.db.models import F

from academy.classes.models import Membership
from academy.planning.catalogue import Course, load_course
from academy.planning.copies import clone
from academy.planning.models import Item, Plan
from academy.planning.terms import Entry, Term, read_plan
from lessons.content.page_changes import CoursePage
from lessons.course.addresses import resolve_page


def copy_item(model: Item, new: CoursePage, *, is_before: bool = False) -> Item:
    """Puts the page directly beside the model, with its dates, unless the plan has it."""
    if present := Item.objects.filter(plan=model.plan_id, kind="page", name=new.name).first():
        return present
    model.refresh_from_db(fields=["position"])
    position = model.position if is_before else model.position + 1
    later = Item.objects.filter(week=model.week_id, position__gte=position)
    later.update(position=F("position") + 1)
    is_optional = model.is_optional or new.page.optional
    made = clone(model, kind="page", name=new.name, position=position, is_optional=is_optional)
    for own in model.section_dates.all():
        clone(own, item_id=made.pk, former_id=None)
    return made


def split_lesson(term: Term, number: str) -> None:
    """Replaces the item of a whole lesson by one for each page, with the same status and dates.
    The first page takes over the row, by whose id calendars know the deadline.
    """
    whole = term.find(f"lesson:{number}")
    if whole is None:
        return
    pages = [CoursePage(number, step.page) for step in whole.steps if step.page]
    pages = [page for page in pages if not term.find(f"page:{page.name}")]
    spread_exceptions(term.plan, whole.key, [f"page:{page.name}" for page in pages])
    item = whole.item
    if not pages:
        item.delete()
        return
    item.kind, item.name = "page", pages[0].name
    item.save(update_fields=["kind", "name"])
    for page in pages[1:]:
        item = copy_item(item, page)


def spread_exceptions(plan: Plan, old_key: str, new_keys: list[str]) -> None:
    """A student who was excused from an item, or given more time, keeps that for its parts."""
    enrolments = Membership.with_dropped.filter(school_class=plan.school_class_id)
    for enrolment in enrolments.filter(plan_exceptions__has_key=old_key).order_by("pk"):
        exceptions = enrolment.plan_exceptions or {}
        inherited = dict.fromkeys(new_keys, exceptions.pop(old_key))
        enrolment.plan_exceptions = exceptions | inherited
        enrolment.save(update_fields=["plan_exceptions"])


def insert_page(plan: Plan, new: CoursePage, after: str) -> None:
    """Makes a page required reading directly after the page named `after`. If the plan lacks that
    one, the new page goes where it would be.
    """
    course = load_course()
    split_lesson(read_plan(plan, course), after.partition("/")[0])
    term = read_plan(plan, course)
    neighbour, is_before = find_neighbour(term, after, course)
    if neighbour is None:
        plan.items.get_or_create(kind="page", name=new.name, defaults={"week_id": term.weeks[0].pk})
    else:
        item = copy_item(neighbour.item, new, is_before=is_before)
        item.is_optional = False
        item.save(update_fields=["is_optional"])


def find_neighbour(term: Term, name: str, course: Course) -> tuple[Entry | None, bool]:
    """The entry of this page or of the nearest one in the course, and whether that is a later page.
    It prefers the same lesson, and then an earlier page.
    """
    name = resolve_page({lesson.number: lesson.shape for lesson in course}, name) or name
    names = [f"{lesson.number}/{page.id}" for lesson in course for page in lesson.shape.pages]
    at = names.index(name) + 1 if name in names else len(names)
    prefix = name.partition("/")[0] + "/"
    nearest = [*reversed(names[:at]), *names[at:]]
    for other in sorted(nearest, key=lambda other: not other.startswith(prefix)):
        if entry := term.find_page(other):
            return entry, names.index(other) >= at
    return None, False
