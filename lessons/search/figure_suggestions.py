"""Suggests live figures for a slide.

The site's search finds the sections, concepts and labs that the slide's words are about, and each
of those stands for the figures that it shows. The search finds something for almost any words, and
no suggestion is better than a wrong one. So the slide's title must name what was found, and the
figure's own title and description must share words with the slide.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce
from operator import or_

from django.db.models import QuerySet

from labs import runs
from labs.pages.gallery import list_offered_figures
from labs.users import User
from lessons.concepts import own_concepts
from lessons.content.blocks import LabBlock, PictureBlock
from lessons.content.pages import find_anchors, section_at
from lessons.content.text import Text, parse
from lessons.course import embeds
from lessons.models import SearchEntry
from lessons.search import queries
from lessons.slides.deck import OVERVIEW

ENTRIES_MAX = 6  # of the search's results, from the best on
TEXT_MAX = 400  # characters of a slide
SHARED_MIN = 2  # words of a figure that the slide has
KINDS = (SearchEntry.Kind.SECTION, SearchEntry.Kind.CONCEPT, SearchEntry.Kind.LAB)
# Of the slides that name topics without explaining them.
SIGNPOST = re.compile(
    r"(?:summary|recap|conclusions?|references|(?:further )?readings?"
    r"|(?:next|last) (?:time|week))\b",
    re.IGNORECASE,
)
COVER = re.compile(
    r"\b(?:(?:lecture|chapter|week) \d+|universit\w+|prof(?:essor)?|department|semester"
    r"|(?:spring|summer|fall|autumn|winter) (?:term|20\d\d))\b",
    re.IGNORECASE,
)
# Most slides and figures of this subject have them, so they are no evidence.
COMMON = (
    "system distributed data server node client request message time one two three four five each "
    "use show number new first many every service user"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestion:
    lab: str
    figure: str
    title: str
    alt: str


def suggest_figures(texts: Sequence[str], user: User) -> list[list[Suggestion]]:
    """For each text, the best figure or none. A text begins with its title, as a sentence."""
    entries = queries.select_readable(user)
    return [choose_figures(text[:TEXT_MAX], entries) for text in texts]


def choose_figures(text: str, entries: QuerySet[SearchEntry]) -> list[Suggestion]:
    title, body = [*re.split(r"(?<=[.?!]) ", text, maxsplit=1), ""][:2]
    if not body or OVERVIEW.fullmatch(title[:-1]) or SIGNPOST.match(title) or COVER.search(text):
        return []
    own = stem(text) - stem(COMMON)
    found = (figure for entry in find_named(title, text, entries) for figure in list_figures(entry))
    shared = {one: len(own & stem(f"{one.title} {one.alt}")) for one in found}
    fitting = [figure for figure, count in shared.items() if count >= SHARED_MIN]
    return sorted(fitting, key=lambda one: -shared[one] - 2 * len(own & stem(one.title)))[:1]


def stem(text: str) -> set[str]:
    stems = queries.stem_words(sorted(queries.split_words(text)))
    return {one for word in stems.values() for one in word}


def find_named(title: str, text: str, entries: QuerySet[SearchEntry]) -> Iterator[SearchEntry]:
    """A single word, such as "roles", has many meanings, so it counts only for the best result."""
    terms, _ = queries.parse_terms(f"{text} the", entries)  # a last word would count as unfinished
    if not terms:
        return
    any_term = reduce(or_, (term.wider for term in terms))
    ranked = queries.rank_entries(terms, any_term, text, entries.filter(kind__in=KINDS))
    rows = SearchEntry.objects.in_bulk(ranked[:ENTRIES_MAX])
    in_title, in_text = stem(title) - stem(COMMON), stem(text)
    for rank, entry in enumerate(rows[pk] for pk in ranked if pk in rows):
        names = filter(None, (stem(" ".join(name)) for name in queries.list_entry_names(entry)))
        if any(
            (name <= in_text and name & in_title and (len(name) > 1 or not rank))
            or (len(name & in_title) > 1 and not rank)
            for name in names
        ):
            yield entry


def list_figures(entry: SearchEntry) -> list[Suggestion]:
    """Loads only this entry's lesson and labs, because loading all of them takes seconds."""
    if entry.kind == SearchEntry.Kind.LAB:
        return list(map_offered(entry.key).values())
    text = (
        parse(entry.lesson.published.source) if entry.lesson and entry.lesson.published else Text()
    )
    if any(isinstance(part, PictureBlock) and part.is_slide for part in text.parts):
        return []  # a page of slides is about much more than its figure
    if entry.kind == SearchEntry.Kind.SECTION:
        section = entry.key.partition("#")[2]
        blocks = [block for block in text.labs if section_at(text, block.line) == section]
    else:
        blocks = list_near(entry.key, text)
    found = (map_offered(block.lab).get(block.view.name) for block in blocks if block.view)
    return [figure for figure in found if figure]


def list_near(slug: str, text: Text) -> list[LabBlock]:
    """The figures of a concept's own section, and those of its labs in the neighbouring ones."""
    concept = next((one for one in own_concepts.list_concepts() if one.slug == slug), None)
    homes = {anchor: id for id, anchor in find_anchors(text)}
    places = {heading.id: place for place, heading in enumerate(text.sections)}
    if concept is None or (home := places.get(homes.get(concept.section, ""))) is None:
        return []
    distances = [(abs(places.get(section_at(text, one.line), -9) - home), one) for one in text.labs]
    return [one for far, one in distances if not far or (far <= 2 and one.lab in concept.labs)]


def map_offered(slug: str) -> dict[str, Suggestion]:
    """The lab's figures that the gallery offers, by name."""
    figures = list_offered_figures(runs.lab(slug)) if embeds.find_lab_info(slug) else ()
    return {
        one.name: Suggestion(lab=slug, figure=one.name, title=one.title, alt=one.alt)
        for one in figures
    }
