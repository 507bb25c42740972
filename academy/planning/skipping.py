"""Takes one page out of a class's plan, and puts it back. A skip is one of the plan's removals."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.db import transaction

from academy.classes import holds
from academy.classes.models import SchoolClass
from academy.planning import actions, editing, removals
from academy.planning.added_pages import find_place
from academy.planning.catalogue import load_course
from academy.planning.models import Plan, Removal
from academy.planning.page_items import insert_page, split_lesson
from academy.planning.prerequisites import list_prerequisites
from academy.planning.terms import Entry, Term
from academy.site.refusals import Refused
from lessons.content.page_changes import CoursePage


@dataclass(frozen=True, slots=True, kw_only=True)
class GradedWork:
    on_page: list[Entry]
    relying: list[Entry]  # stands elsewhere, but asks about what the page teaches


def find_graded_work(term: Term, page: CoursePage) -> GradedWork:
    on_page = [entry for entry in list_page_entries(term, page) if entry.schedule]
    keys = {
        key
        for needed in list_prerequisites(omit_page(term, page.name), load_course())
        if needed.key == f"page:{page.name}"
        for key in (needed.entry.key, *needed.others)
    }
    graded = (entry for entry in term.entries if entry.schedule and entry not in on_page)
    return GradedWork(on_page=on_page, relying=[entry for entry in graded if entry.key in keys])


def list_page_entries(term: Term, page: CoursePage) -> list[Entry]:
    """The entries that have the page or one of its quizzes, in any week."""
    return [
        entry
        for entry in term.entries
        if any((step.lesson, step.page) == (page.number, page.page) for step in entry.steps)
    ]


def omit_page(term: Term, name: str) -> Term:
    def omit(entry: Entry) -> Entry:
        return replace(entry, steps=tuple(step for step in entry.steps if step.name != name))

    weeks = (replace(week, entries=tuple(map(omit, week.entries))) for week in term.weeks)
    return replace(term, weeks=tuple(weeks))


@transaction.atomic
def skip_page(school_class: SchoolClass, page: CoursePage, *, keeps_graded: bool) -> str:
    """Returns the sentences that confirm it. Raises Refused."""
    term = editing.lock_term(school_class)
    if term.find_page(page.name) is None:
        raise Refused(f"This page is not in the plan of {school_class}.")
    split_lesson(term, page.number)
    entries = list_page_entries(editing.lock_term(school_class), page)
    graded = [entry for entry in entries if entry.schedule]
    kept = graded if keeps_graded else []
    removals.remove(school_class, [entry.key for entry in entries if entry not in kept])
    if not graded:
        outcome = "It has no graded work."
    elif keeps_graded:
        outcome = "Its graded work stays in the plan, and still counts."
    else:
        outcome = "Its graded work no longer counts, but the submitted answers are kept."
    return f"Skipped “{page.page.title}”. {outcome}"


def find_skip(plan: Plan, name: str) -> Removal | None:
    """The latest removal of this page, unless it took more along than the page's quizzes."""
    removal = plan.removals.filter(items__contains=[{"kind": "page", "name": name}]).first()
    return removal if removal and is_skip(removal) else None


def is_skip(removal: Removal) -> bool:
    return sum(item["kind"] != "quiz" for item in removal.items) == 1


def list_skipped(plans: Sequence[Plan]) -> set[str]:
    """The names of the pages that have been skipped in any of these plans."""
    skips = filter(is_skip, Removal.objects.filter(plan__in=plans))
    return {item["name"] for skip in skips for item in skip.items if item["kind"] == "page"}


@transaction.atomic
def include_page(school_class: SchoolClass, page: CoursePage) -> str:
    """Undoes the page's skip, or else plans it beside its neighbours. Raises Refused."""
    term = editing.lock_term(school_class)
    if term.find_page(page.name):
        raise Refused(f"This page is in the plan of {school_class} already.")
    if removal := find_skip(term.plan, page.name):
        return actions.restore(school_class, removal.pk)
    holds.check_available(school_class, [page.number])
    editing.check_size(len(term.entries) + 1)
    insert_page(term.plan, page, find_place(page.name))
    return f"Added “{page.page.title}” to the plan of {school_class}."
