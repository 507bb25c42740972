"""Writes the rows of `SearchEntry`: sections of published lessons, their concepts, and the labs,
exercises and briefs.

`revisions.publish_revision` updates a lesson's rows. `rebuild_index` renews all rows after an
import, since the others come from files that change without any lesson changing.
"""

import logging
from collections.abc import Iterable

from django.db import transaction
from django.db.models import QuerySet

from labs import catalog
from labs.engine.errors import LabError
from labs.exercises import registry
from labs.pages.brief import brief_html
from labs.real.registry import labs as real_labs
from labs.studio import library
from labs.studio.dealt.pools import PRACTICE_SLUG, PRACTICE_TITLE
from labs.studio.shop import list_chapters
from lessons.concepts import own_concepts
from lessons.content.markdown import inline
from lessons.content.sections import plain, sections, tidy
from lessons.content.text import Text, parse
from lessons.models import Lesson, SearchEntry
from lessons.search.english import replace_idioms
from lessons.search.spellings import list_spellings

logger = logging.getLogger(__name__)
TITLE_MAX = 300
FIELDS = ["lesson", "place", "title", "text", "words", "spellings", "updated_at"]


@transaction.atomic
def index_lesson(lesson: Lesson, text: Text) -> None:
    """Replaces a lesson's rows with those of the text that it shows."""
    replace_entries(
        SearchEntry.objects.filter(lesson=lesson),
        [*make_section_entries(lesson, text), *make_concept_entries(lesson)],
    )


def remove_lesson(lesson: Lesson) -> None:
    """Removes the rows of a lesson that readers no longer see."""
    SearchEntry.objects.filter(lesson=lesson).delete()


def rebuild_index() -> int:
    """Renew all rows. Returns how many there are."""
    for lesson in Lesson.objects.select_related("published").exclude(published=None):
        if lesson.published:
            index_lesson(lesson, parse(lesson.published.source))
    with transaction.atomic():
        replace_entries(
            SearchEntry.objects.filter(lesson=None),
            [*make_lab_entries(), *make_exercise_entries(), *make_brief_entries()],
        )
    return SearchEntry.objects.count()


def replace_entries(old: QuerySet[SearchEntry], new: Iterable[SearchEntry]) -> None:
    """Rows are written over by kind and key, so two imports at once end with the same ones."""
    entries = SearchEntry.objects.bulk_create(
        new, update_conflicts=True, unique_fields=["kind", "key"], update_fields=FIELDS
    )
    kept = {(entry.kind, entry.key) for entry in entries}
    stale_ids = [
        pk for pk, kind, key in old.values_list("pk", "kind", "key") if (kind, key) not in kept
    ]
    SearchEntry.objects.filter(pk__in=stale_ids).delete()


def make_entry(
    kind: SearchEntry.Kind,
    key: str,
    title: str,
    text: str,
    lesson: Lesson | None = None,
    place: str = "",
    words: Iterable[str] = (),
) -> SearchEntry:
    names = [tidy(name) for name in words]
    names += [other for name in (title, *names) if (other := replace_idioms(name)) != name.lower()]
    return SearchEntry(
        kind=kind,
        key=key,
        lesson=lesson,
        place=place,
        title=tidy(title)[:TITLE_MAX],
        text=tidy(text),
        words="\n".join(map(tidy, names)),
        spellings=" ".join(list_spellings(f"{title} {text}")),
    )


def make_section_entries(lesson: Lesson, text: Text) -> list[SearchEntry]:
    """The opening carries the lesson's own title and lead."""
    parts = sections(text, has_results=False)
    opening = " ".join(section.text for section in parts if not section.id)
    whole = make_entry(
        SearchEntry.Kind.SECTION,
        lesson.number,
        lesson.title,
        f"{plain(text.title)}. {lesson.lead} {opening}",
        lesson,
    )
    named = [section for section in parts if section.id]
    return [
        whole,
        *(
            make_entry(
                SearchEntry.Kind.SECTION,
                f"{lesson.number}#{section.id}",
                section.title,
                section.text,
                lesson,
                section.id,
            )
            for section in named
        ),
    ]


def make_concept_entries(lesson: Lesson) -> list[SearchEntry]:
    concepts = own_concepts.list_lesson_concepts(lesson.number)
    return [
        make_entry(
            SearchEntry.Kind.CONCEPT,
            concept.slug,
            concept.name,
            plain(inline(concept.definition)),
            lesson,
            words=concept.search,
        )
        for concept in concepts
    ]


def make_lab_entries() -> list[SearchEntry]:
    """A lab that cannot be read is not found, and says so in the log; the rest are."""
    rows = []
    for slug in (*catalog.slugs(), *real_labs()):
        try:
            lab = real_labs().get(slug) or catalog.find(slug)
        except LabError:
            logger.exception("the lab %s cannot be searched", slug)
            continue
        rows.append(
            make_entry(
                SearchEntry.Kind.LAB,
                slug,
                lab.title,
                f"{lab.summary} {plain(brief_html(lab.brief))}",
                words=["lab"],
            )
        )
    return rows


def make_exercise_entries() -> list[SearchEntry]:
    """Indexes what their pages show at first, so neither hints nor solutions."""
    return [
        make_entry(
            SearchEntry.Kind.EXERCISE,
            exercise.slug,
            exercise.title,
            f"{exercise.summary} {plain(brief_html(exercise.brief))}",
            words=["exercise"],
        )
        for exercise in map(registry.find, (*registry.exercises(), *registry.bugs()))
    ]


def make_brief_entries() -> list[SearchEntry]:
    """Indexes only the library's briefs, because a brief in a lesson can be private."""
    capstone = list_chapters()[-1]
    dealt = make_entry(
        SearchEntry.Kind.BRIEF, PRACTICE_SLUG, PRACTICE_TITLE, "", words=["design brief", "client"]
    )
    return [dealt] + [
        make_entry(
            SearchEntry.Kind.BRIEF,
            brief.slug,
            f"The capstone: {brief.title}" if brief == capstone else brief.title,
            brief.story,
            words=["your shop", "chapter"] if brief.chapter else ["design brief", "studio"],
        )
        for brief in library.briefs().values()
    ]
