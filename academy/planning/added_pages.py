"""The pages that an instructor adds to a lesson for one class.

They are stored in one limited lesson, the plan's `own_lesson`, so the editor, search and progress
treat them like any other page. Until a page is published, the plan only notes where it belongs.
Publishing locks the lesson and then the class, and so does everything here.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count

from django.db import transaction

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.planning import editing
from academy.planning.models import Item, Plan
from academy.planning.page_items import insert_page
from academy.planning.terms import load_term
from academy.site.refusals import Refused
from lessons.access import rights
from lessons.authoring import creation, drafts, first_texts
from lessons.content.front_matter import NOTHING
from lessons.content.page_changes import CoursePage
from lessons.content.text import parse
from lessons.course import modules
from lessons.course.outlines import load_shape
from lessons.models import Audience, Lesson
from lessons.publishing import revisions

LESSON_TITLE = "Added pages"
PAGE_TITLE = "New page"


@transaction.atomic
def ensure_lesson(school_class: SchoolClass, author: User, module: int) -> Lesson:
    """An instructor who cannot publish a predecessor's lesson gets a new one. Raises Refused."""
    plan = editing.lock_term(school_class).plan
    if plan.own_lesson and rights.may_publish(author, plan.own_lesson):
        return plan.own_lesson
    number = modules.find_spare_number(module)
    lesson = number and creation.create_lesson(
        number, LESSON_TITLE, Audience.CLASSES, author=author
    )
    if not lesson:
        raise Refused("No lesson number was free for the pages of this class. Try again.")
    lesson.added_after = {}
    lesson.save(update_fields=["added_after"])
    plan.own_lesson, plan.drafted_pages = lesson, {}
    plan.save()
    return lesson


@transaction.atomic
def draft_page(school_class: SchoolClass, lesson: Lesson, author: User, after: str) -> str:
    """Returns the id of a new page in the author's draft. Raises Refused."""
    lesson, term = revisions.lock_lesson(lesson.pk), editing.lock_term(school_class)
    editing.check_size(len(term.entries) + 1)
    id = find_unfinished(term.plan, lesson, author, after) or append_page(lesson, author)
    for plan in lesson.plans.filter(drafted_pages__has_key=id).exclude(pk=term.plan.pk):
        del plan.drafted_pages[id]
        plan.save(update_fields=["drafted_pages"])
    term.plan.drafted_pages[id] = after
    term.plan.save(update_fields=["drafted_pages"])
    return id


def find_unfinished(plan: Plan, lesson: Lesson, author: User, after: str) -> str | None:
    """The id of a page that the author has begun at this place, or has left empty anywhere."""
    draft = drafts.find_draft(lesson, author)
    if draft is None:
        return None
    for id in (heading.id for heading in parse(draft.source).sections):
        is_empty = draft.source.rstrip().endswith(f"## {PAGE_TITLE} {{#{id}}}")
        if plan.drafted_pages.get(id) == after or (is_empty and id not in lesson.hosts):
            return id
    return None


def append_page(lesson: Lesson, author: User) -> str:
    """Its id is one that no text of the lesson has had, so it inherits nobody's progress."""
    draft, revision = drafts.find_draft(lesson, author), lesson.standing
    start = draft or revision
    source = start.source if start else first_texts.write_source(lesson.number, lesson.title, "")
    if parse(source).matter is NOTHING:
        raise Refused(f"Correct the front matter in your draft of lesson {lesson} first.")
    taken = {*lesson.hosts, *lesson.forwards, *(heading.id for heading in parse(source).outline)}
    taken.update(*(plan.drafted_pages for plan in lesson.plans.all()))
    id = next(id for n in count(1) if (id := f"added-{n}") not in taken)
    drafts.save_draft(
        lesson,
        author,
        first_texts.append_page(source, id, PAGE_TITLE),
        base=draft.base if draft else revision.n if revision else 0,
        note=draft.note if draft else "",
        saves=None,
    )
    return id


def plan_published(lesson: Lesson) -> None:
    """Gives each new page its host and its items."""
    for class_id in lesson.plans.order_by("school_class").values_list("school_class", flat=True):
        members.lock(class_id)
    pages = [CoursePage(lesson.number, page) for page in load_shape(lesson).pages]
    places = lesson.added_after or {}
    for former, place in lesson.forwards.items():  # a page whose id has changed keeps its host
        number, _, id = place.partition("#")
        if number == lesson.number and id and former in places:
            places.setdefault(id, places[former])
    for new in pages:
        if plan := lesson.plans.filter(drafted_pages__has_key=new.page.id).first():
            places[new.page.id] = plan_drafted(plan, new, new.page.id)
    if not places and (plan := lesson.plans.exclude(drafted_pages={}).first()):
        # The author has replaced the whole draft, and with it the page's id.
        places[pages[0].page.id] = plan_drafted(plan, pages[0], max(plan.drafted_pages))
    previous = next((known for known in pages if known.page.id in places), None)
    for new in pages:
        if previous and new.page.id not in places:
            places[new.page.id] = places[previous.page.id]
            plan_sequel(lesson, new, previous)
        previous = previous and new
    lesson.added_after = places
    lesson.save(update_fields=["added_after"])


def plan_drafted(plan: Plan, new: CoursePage, id: str) -> str:
    """Returns the page's place in its host."""
    after = plan.drafted_pages.pop(id)
    plan.save(update_fields=["drafted_pages"])
    if not plan.school_class.archived:
        insert_page(plan, new, after)
    return find_place(after)


def plan_sequel(lesson: Lesson, new: CoursePage, previous: CoursePage) -> None:
    """A page that was made inside the editor follows its neighbour, in the classes that have it."""
    plans = lesson.plans.filter(items__name=previous.name, school_class__archived_at=None)
    for plan in plans.exclude(items__name=new.name):
        insert_page(plan, new, previous.name)


def find_place(name: str) -> str:
    """The page after which this one was added, or itself if it is an ordinary page."""
    number, _, id = name.partition("/")
    places = Lesson.objects.filter(number=number).values_list("added_after", flat=True).first()
    return str((places or {}).get(id, name))


@contextmanager
def keep_added_pages(school_class: SchoolClass) -> Iterator[None]:
    """Puts them back after the plan has been replaced, because no route has them."""
    with transaction.atomic():
        term = load_term(members.lock_open(school_class.pk))
        yield
        if term is None:
            return
        term.plan.refresh_from_db()
        kept = set(Item.objects.filter(plan=term.plan).values_list("name", flat=True))
        for step in reversed(term.steps):
            if step.host and step.kind == "page" and step.page and step.name not in kept:
                insert_page(term.plan, CoursePage(step.lesson, step.page), find_place(step.name))
