"""Tells an author what a new text does to the pages that plans, routes and LMS links use.

Lessons know no classes, so the hook `list_page_uses` names the plans and the links.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from labs.engine.faults import words
from labs.users import User
from lessons import hooks
from lessons.content.page_changes import CoursePage, PageChange
from lessons.content.text import Text, parse
from lessons.course import outlines
from lessons.course.addresses import resolve_page
from lessons.models import Lesson, sha256_of
from lessons.publishing.page_history import compare_in_course
from lessons.routes.additions import list_following_routes, update_lines

FATES = {
    "kept": "",
    "renamed": "gets a new address as {}",
    "moved": "moves to {}",
    "merged": "is merged into {}",
    "replaced": "is replaced by {}",
    "deleted": "is deleted",
}
CARRIED_OVER = "Plans, routes and links are carried over."
SKIPPED = (
    "Plans and routes will skip it, and links will open the lesson's overview. They follow the "
    "page if you restore it or publish it in another public lesson. To lead them to another page, "
    'add moved: {{{}: "#its-id"}} to the front matter.'
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PageEffects:
    paragraphs: tuple[str, ...] = ()  # one for each changed page that is in use
    token: str = ""  # with which a form confirms them; empty if pages are only renamed or moved


def describe_effects(
    source: str, asker: User | None = None, upcoming: Mapping[str, Text] | None = None
) -> PageEffects:
    """Call it before publishing this valid text. Without an `asker`, it names every class."""
    text = parse(source)
    lesson = Lesson.objects.filter(number=text.matter.number).first()
    if lesson is None or lesson.standing is None or lesson.standing.source == source:
        return PageEffects()
    old = parse(lesson.standing.source)
    changes = compare_in_course(old, text, upcoming).changes
    if not changes:
        return PageEffects()
    shape = outlines.add_history(outlines.build_shape(old), lesson)
    shapes = outlines.load_shapes() | {lesson.number: shape}
    users: dict[str | None, set[str]] = defaultdict(set)
    for name, user in list_uses(source, shapes, asker):
        users[resolve_page(shapes, name) if "/" in name else name].add(user)
    used = {
        change: sorted(found)
        for change in changes
        if (found := users[change.old.name] | users[lesson.number])
    }
    paragraphs = tuple(describe_change(change, found) for change, found in used.items())
    is_harmless = all(change.fate in ("renamed", "moved") and not change.parts for change in used)
    token = "" if is_harmless else sha256_of("\n".join(paragraphs))
    return PageEffects(paragraphs=paragraphs, token=token)


def list_uses(
    source: str, shapes: Mapping[str, outlines.Shape], asker: User | None
) -> Iterator[tuple[str, str]]:
    """Pairs of a page's name, or a whole lesson's number, and the words for its user."""
    for route in list_following_routes(source):
        for line in update_lines(route, shapes):
            if line.kind == "page":
                yield line.name, f"the route {route.title}"
    yield from hooks.list_page_uses(parse(source).matter.number, asker)


def describe_change(change: PageChange, users: list[str]) -> str:
    def quote(heir: CoursePage) -> str:
        lesson = "" if heir.number == change.old.number else f" in lesson {heir.number}"
        return f"“{heir.page.title}”{lesson}"

    events = [FATES[change.fate].format(change.successor and quote(change.successor))]
    if change.parts:
        events.append(f"is split into {words([*map(quote, change.heirs)])}")
    outcome = CARRIED_OVER if change.successor else SKIPPED.format(change.old.page.id)
    return (
        f"The page {quote(change.old)} {' and '.join(filter(None, events))}. "
        f"It is used by {words(users)}. {outcome}"
    )
