"""Keeps a page's identity when a lesson is published with other pages.

The lesson records where its former headings are now, so addresses, LMS links, routes and questions
are resolved as they are read. Plans and exams store pages by name, and the hook
`follow_pages` updates those. A page moves between lessons in two publications, in either
order, so a deleted page is looked for again whenever a lesson gains a section.

What an instructor adds to a page is there to be read. An upgrade is not their choice and may come
in the middle of a term, so whoever had finished a page or a lesson before it stays finished.
"""

from collections.abc import Mapping, Sequence
from functools import cache, partial

from django.db.models import Q

from lessons import hooks
from lessons.content.course_files import is_built_in
from lessons.content.page_changes import Comparison, CoursePage, compare_texts, find_moved_sections
from lessons.content.pages import divide
from lessons.content.text import Text, parse
from lessons.models import Audience, Lesson, LessonRevision, Origin
from lessons.progress import moves, tracking
from lessons.routes import additions


def compare_in_course(
    old: Text, new: Text, upcoming: Mapping[str, Text] | None = None
) -> Comparison:
    """`upcoming` has the texts that are published together with the new one, by number."""
    return compare_texts(old, new, cache(partial(load_destinations, new, upcoming or {})))


def load_destinations(text: Text, upcoming: Mapping[str, Text]) -> dict[str, Text]:
    """A limited lesson may be a colleague's copy, so a page moves there only if `moved` says so."""
    named = {place.partition("#")[0] for _, place in text.matter.moved}
    lessons = Lesson.objects.select_related("published")
    limited = lessons.exclude(Q(audience=Audience.EVERYONE) | Q(number__in=named))
    skipped = {text.matter.number, *limited.values_list("number", flat=True)}
    return {
        lesson.number: parse(lesson.published.source)
        for lesson in lessons.exclude(number__in={*skipped, *upcoming})
        if lesson.published
    } | {number: other for number, other in upcoming.items() if number not in skipped}


def follow_pages(lesson: Lesson, old: LessonRevision, new: LessonRevision) -> None:
    """The caller holds the lesson's row."""
    text = parse(new.source)
    comparison = compare_in_course(parse(old.source), text)
    lesson.route_additions = additions.extend_routes(lesson, old, new, comparison)
    apply_changes(lesson, old, text, comparison)
    if is_upgrade(lesson, new):
        keep_lesson_finished(lesson, parse(old.source), text, comparison)


def is_upgrade(lesson: Lesson, revision: LessonRevision) -> bool:
    return revision.origin == Origin.FILE and is_built_in(lesson.number)


def keep_lesson_finished(lesson: Lesson, old: Text, new: Text, comparison: Comparison) -> None:
    """The readers of each page, of all main sections and of all sections stay finished."""
    heirs = {change.old.page.id: change.heirs for change in comparison.changes}
    kept = {page.id: (CoursePage(lesson.number, page),) for page in comparison.pages}
    for page in divide(old):
        keep_page_finished(lesson, page.sections, (kept | heirs).get(page.id, ()))
    for before, after in (old.main_sections, new.main_sections), (old.sections, new.sections):
        tracking.keep_finished(lesson, [one.id for one in before], [one.id for one in after])


def keep_page_finished(
    lesson: Lesson, sections: Sequence[str], heirs: Sequence[CoursePage]
) -> None:
    for heir in heirs:
        target = lesson if heir.number == lesson.number else Lesson.objects.get(number=heir.number)
        tracking.keep_finished(lesson, sections, heir.page.sections, target)


def apply_changes(lesson: Lesson, old: LessonRevision, text: Text, comparison: Comparison) -> None:
    present = {heading.id for heading in text.outline}
    onward = {f"{lesson.number}#{id}": place for id, place in comparison.forwards.items()}
    # Chains are shortened, except through a deleted page, which may come back.
    forwards = {
        id: onward[place] if "#" in onward.get(place, "") else place
        for id, place in lesson.forwards.items()
    } | dict(comparison.forwards)
    lesson.forwards = {id: place for id, place in forwards.items() if id not in present}
    deleted = {id: n for id, n in lesson.deleted_pages.items() if id not in present}
    for change in comparison.changes:
        page, successor = change.old.page, change.successor
        if successor is None:
            deleted[page.id] = old.n
            continue
        deleted.pop(page.id, None)
        if successor.number != lesson.number:
            target = Lesson.objects.exclude(published=None).get(number=successor.number)
            assert target.published is not None
            texts = {target.number: parse(target.published.source)}
            moves.copy_progress(lesson, target, find_moved_sections(parse(old.source), page, texts))
    lesson.deleted_pages = deleted
    lesson.save(update_fields=["forwards", "deleted_pages", "route_additions"])
    moves.move_bookmarks(lesson, comparison.forwards)
    if comparison.changes or comparison.fresh:
        hooks.follow_pages(comparison)


def adopt_deleted_pages(target: Lesson, text: Text) -> None:
    """Moves the pages that other lessons have lost to this one, if its published text has them."""
    for lesson in Lesson.objects.exclude(deleted_pages={}).exclude(pk=target.pk):
        assert lesson.standing is not None
        current = parse(lesson.standing.source)
        named = {place.partition("#")[0] for _, place in current.matter.moved}
        if target.is_limited and target.number not in named:
            continue
        for old in lesson.revisions.filter(n__in=lesson.deleted_pages.values()):
            found = compare_texts(parse(old.source), current, lambda: {target.number: text})
            changes = tuple(
                change
                for change in found.changes
                if lesson.deleted_pages.get(change.old.page.id) == old.n
                if change.successor and change.successor.number == target.number
            )
            if changes:
                ids = {id for change in changes for id in change.old.page.anchors}
                forwards = {id: place for id, place in found.forwards.items() if id in ids}
                moved = Comparison(number=lesson.number, changes=changes, forwards=forwards)
                locked = Lesson.objects.select_for_update().get(pk=lesson.pk)
                apply_changes(locked, old, current, moved)
                for change in changes if is_upgrade(lesson, lesson.standing) else ():
                    keep_page_finished(locked, change.old.page.sections, change.heirs)
