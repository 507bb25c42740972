"""Suggests live figures for a slide.

The site's search finds the sections, concepts and labs that the slide's words are about, and each
of those stands for the figures that it shows. The search finds something for almost any words, so a
figure is only suggested if the slide also has the words of the name under which it was found.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import QuerySet

from labs import catalog, runs
from labs.pages.gallery import list_offered_figures
from lessons.access import readers
from lessons.concepts import own_concepts
from lessons.content.blocks import PictureBlock
from lessons.content.concepts import Concept
from lessons.content.pages import find_anchors, section_at
from lessons.content.text import Text, parse
from lessons.course import embeds
from lessons.models import SearchEntry
from lessons.search import queries

SUGGESTED_MAX = 3
ENTRIES_MAX = 6  # of the search's results, from the best on
TEXT_MAX = 400  # characters of a slide

Place = tuple[str, str]  # the kind and the key of a search entry


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestion:
    lab: str
    figure: str
    title: str
    alt: str


Sections = dict[str, list[Suggestion]]  # by id, in the order of the lesson


def suggest_figures(texts: Sequence[str], user: Any) -> list[list[Suggestion]]:
    """For each text, the best first. A text begins with its title, as a sentence."""
    shown, entries = map_figures(user), queries.select_readable(user)
    return [
        list(dict.fromkeys(find_figures(text[:TEXT_MAX], entries, shown)))[:SUGGESTED_MAX]
        for text in texts
    ]


def find_figures(
    text: str, entries: QuerySet[SearchEntry], shown: dict[Place, list[Suggestion]]
) -> Iterator[Suggestion]:
    terms, _ = queries.parse_terms(f"{text} the", entries)  # a last word would count as unfinished
    if not terms:
        return
    any_term = reduce(or_, (term.wider for term in terms))
    having = entries.filter(key__in={key for _, key in shown})
    ranked = queries.rank_entries(terms, any_term, text, having)[:ENTRIES_MAX]
    rows = SearchEntry.objects.only("kind", "key", "title", "words").in_bulk(ranked)
    for rank, entry in enumerate(rows[pk] for pk in ranked if pk in rows):
        figures = shown.get((entry.kind, entry.key))
        if figures and is_named(entry, text, is_best=not rank):
            yield from figures


def is_named(entry: SearchEntry, text: str, *, is_best: bool) -> bool:
    """A single word, such as "roles", has many meanings. Like two words of a longer name, it counts
    only for the best result, and only in the slide's title.
    """
    names = queries.list_entry_names(entry)
    stems = queries.stem_words(sorted(queries.split_words(text).union(*names)))

    def stem(words: set[str]) -> set[str]:
        return {one for word in words for one in stems.get(word, ())}

    title, whole = (stem(queries.split_words(part)) for part in (text.partition(". ")[0], text))
    return any(
        (len(name) > 1 and name <= whole) or (is_best and len(name & title) >= min(2, len(name)))
        for name in filter(None, map(stem, names))
    )


def map_figures(user: Any) -> dict[Place, list[Suggestion]]:
    """The figures of each lab, section and concept that has any which the gallery offers."""
    offered = {
        (slug, figure.name): Suggestion(
            lab=slug, figure=figure.name, title=figure.title, alt=figure.alt
        )
        for slug in filter(embeds.find_lab_info, catalog.slugs())
        for figure in list_offered_figures(runs.lab(slug))
    }
    shown: dict[Place, list[Suggestion]] = {}
    for (slug, _), suggestion in offered.items():
        shown.setdefault((SearchEntry.Kind.LAB, slug), [suggestion])
    concepts = own_concepts.list_concepts()
    for lesson in readers.list_readable(user):
        text = parse(lesson.published.source) if lesson.published else Text()
        if any(isinstance(part, PictureBlock) and part.is_slide for part in text.parts):
            continue  # a page of slides is about much more than its figure
        sections = map_sections(text, offered)
        for id, figures in sections.items():
            shown[SearchEntry.Kind.SECTION, f"{lesson.number}#{id}"] = figures
        homes = {anchor: id for id, anchor in find_anchors(text) if id in sections}
        for concept in concepts:
            if concept.lesson == lesson.number and (home := homes.get(concept.section)):
                shown[SearchEntry.Kind.CONCEPT, concept.slug] = find_near(concept, home, sections)
    return {place: figures for place, figures in shown.items() if figures}


def map_sections(text: Text, offered: dict[tuple[str, str], Suggestion]) -> Sections:
    sections: Sections = {heading.id: [] for heading in text.sections}
    for block in text.labs:
        if block.view and (found := offered.get((block.lab, block.view.name))):
            sections.get(section_at(text, block.line), []).append(found)
    return sections


def find_near(concept: Concept, home: str, sections: Sections) -> list[Suggestion]:
    """The figures of its own section, or else those of its labs in a neighbouring one."""
    groups, own = list(sections.values()), list(sections).index(home)
    near = (groups[own + step] for step in (1, -1, 2, -2) if 0 <= own + step < len(groups))
    fitting = ([one for one in figures if one.lab in concept.labs] for figures in near)
    return groups[own] or next(filter(None, fitting), [])
