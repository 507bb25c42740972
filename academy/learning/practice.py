"""Practice: the labs, exercises, briefs and incidents by lesson, after those that the reader is
ready for. The shop's chapters and nights are under Your shop.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.exercises import views as exercises
from academy.learning.paths import Path, find_path
from academy.oncall import views as oncall
from academy.studio import gallery_entries
from academy.studio import views as studio
from labs.exercises import registry
from labs.live import sandbox_workers
from labs.pages import lab
from labs.pages.cards import Card, in_course_order
from labs.users import AnyUser
from lessons.access.snapshots import use_snapshot
from lessons.routes.steps import make_page_step

READY_MAX = 4


class Tab(NamedTuple):
    title: str
    lead: str
    list_cards: Callable[[AnyUser], list[Card]]


TABS = {
    "labs": Tab(
        "Labs",
        "A lab runs the real algorithm on simulated machines, or real servers in a jail. You can "
        "crash nodes, partition the network, and rewind to try something else.",
        lab.list_cards,
    ),
    "exercises": Tab(
        "Exercises",
        "You write a node in Python or Go, and the site supplies the network and the faults. "
        "For a planted bug, you find the faults that break our node, and then repair it.",
        exercises.list_cards,
    ),
    "briefs": Tab(
        "Briefs",
        "A brief gives you the load, the objectives and a budget. You draw a system, and a judge "
        "tests it against spikes and outages that you have not seen.",
        studio.list_cards,
    ),
    "incidents": Tab(
        "Incidents",
        "Your pager rings at three in the morning, and you have only metrics, logs and traces. "
        "Restore the service, and then explain what happened.",
        oncall.list_cards,
    ),
}


class Group(NamedTuple):
    number: str  # of the lesson; empty for the tasks that have none
    title: str  # empty unless the reader may read that lesson
    cards: list[Card]


@require_safe
@never_cache
@use_snapshot()
def show_practice(request: HttpRequest, kind: str = "") -> HttpResponse:
    """`kind` is a key of `TABS`. Without it, the page has all tasks."""
    if kind and kind not in TABS:
        raise Http404("Practice has no such tasks.")
    path, tabs = find_path(request), [TABS[kind]] if kind else TABS.values()
    cards = [card for tab in tabs for card in in_course_order(tab.list_cards(request.user))]
    groups = group_by_lesson(path, cards)
    ready = list_ready(path, groups)
    page: dict[str, Any] = {
        "tabs": TABS,
        "tab": TABS.get(kind),
        "groups": groups,
        "is_ready": bool(ready),
        "suggested": mix_kinds(ready or list_upcoming(path, cards))[:READY_MAX],
    }
    if kind == "exercises":
        page["sandbox"] = sandbox_workers.status()
    if kind == "briefs":
        page["designs"] = studio.list_own_designs(request.user)
        page["enrolments"] = gallery_entries.enrolments_of(request.user)
    return render(request, "learning/practice.html", page | {"kind": kind})


def group_by_lesson(path: Path, cards: Sequence[Card]) -> list[Group]:
    """In the site's order of the lessons."""
    titles = {lesson.number: lesson.title for lesson in path.lessons}
    numbers = [lesson.number for lesson in path.published]
    numbers += (card.listing.lesson for card in in_course_order(cards))
    groups = {number: Group(number, titles.get(number, ""), []) for number in numbers}
    for card in cards:
        groups[card.listing.lesson].cards.append(card)
    return [group for group in groups.values() if group.cards]


def list_ready(path: Path, groups: Sequence[Group]) -> list[Card]:
    """The open tasks that the student has begun, and then those for which they have read enough,
    from the latest lesson back and with the hard ones last.
    """
    cards = [card for group in reversed(groups) for card in group.cards if not card.done]
    # A lab counts as tried after any of its figures, so that is no sign of unfinished work.
    begun = [card for card in cards if card.state and card.kind != "lab"]
    prepared = (card for card in cards if card not in begun and is_prepared(path, card))
    return begun + sorted(prepared, key=lambda card: card.listing.difficulty == "hard")


def is_prepared(path: Path, card: Card) -> bool:
    """Whether the student has read the pages that teach the task's concepts. A task that names none
    needs the route's pages of its lesson, or else that lesson's main pages.
    """
    if is_waiting_for_step(path, card):
        return False
    listing, lessons = card.listing, {lesson.number: lesson for lesson in path.course}
    if listing.lesson not in lessons:
        return False
    if concepts := [concept for concept in path.concepts if concept.slug in listing.concepts]:
        return all(map(path.has_read_about, concepts))
    lesson = lessons[listing.lesson]
    main = (make_page_step(lesson, page) for page in lesson.shape.pages if not page.optional)
    return all(map(path.is_done, path.list_pages(lesson.number) or main))


def is_waiting_for_step(path: Path, card: Card) -> bool:
    """Whether it is an exercise that continues one which the student has not passed."""
    earlier = registry.find(card.slug).continues if card.kind == "exercise" else ""
    return bool(earlier) and earlier not in path.completion.exercises[path.user_id]


def list_upcoming(path: Path, cards: Sequence[Card]) -> list[Card]:
    """The open tasks of the lesson to which Continue leads."""
    number = path.next.listed_in if path.next else ""
    own = (card for card in cards if number and card.listing.lesson == number)
    return [card for card in own if not card.done and not is_waiting_for_step(path, card)]


def mix_kinds(cards: Sequence[Card]) -> list[Card]:
    """The first card of each kind, then the second of each, and so on."""
    seen: Counter[str] = Counter()

    def count_earlier(card: Card) -> int:
        seen[card.kind] += 1
        return seen[card.kind]

    return sorted(cards, key=count_earlier)
