"""Terms in a lesson's prose that its author did not link: each leads to its concept, at its first
occurrence in a section, as long as the lesson has not explained it.

A term is the name of a concept, or one of its `terms`. Headings, links, code, formulas, tables and
footnotes stay as they are.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from html import escape, unescape

from django.urls import reverse

from lessons.content import concepts
from lessons.content.blocks import Block
from lessons.content.concepts import Concept
from lessons.content.sections import HEADING_ID, by_section
from lessons.content.text import Prose, Text

PIECES = re.compile(r"""(<(?:"[^"]*"|'[^']*'|[^'">])*>)""")
TAG = re.compile(r"<(?P<end>/?)(?P<name>[a-z][a-z0-9]*)")
LINKED = re.compile(r'<a [^>]*href="/concepts/(?P<slug>[a-z0-9-]+)/"')
CLOSED = {"a", "code", "pre", "h1", "h2", "h3", "h4", "math", "table", "sup", "section", "figure"}
NAME_WORDS_MAX = 4  # a longer name tells a story, and no text has it in these words
PUNCTUATION = re.compile(r"[:;,?]")


@dataclass(frozen=True, slots=True, kw_only=True)
class Words:
    """What to look for in a text."""

    pattern: re.Pattern[str]
    slugs: Mapping[str, str]  # by the word as `key` has it

    def slug(self, found: str) -> str:
        word = plain(found)
        return self.slugs.get(word) or self.slugs[word.casefold()]


def plain(word: str) -> str:
    return " ".join(unescape(word).replace("’", "'").split())


def key(word: str) -> str:
    """Case counts only in terms with capitals inside: BASE is not a base."""
    word = plain(word)
    return word if any(letter.isupper() for letter in word[1:]) else word.casefold()


def terms_of(concept: Concept) -> Iterable[str]:
    if len(concept.name.split()) <= NAME_WORDS_MAX and not PUNCTUATION.search(concept.name):
        yield concept.name
    yield from concept.terms


def singular(word: str) -> str:
    return word[:-1] if len(word) > 4 and word.endswith("s") and not word.endswith("ss") else word


@lru_cache(maxsize=64)
def words_of(numbers: frozenset[str], unlinked: frozenset[str] = frozenset()) -> Words | None:
    """The terms of these lessons' concepts without those that an author does not want."""
    slugs: dict[str, str] = {}
    for concept in concepts.every():
        if concept.lesson in numbers:
            for term in terms_of(concept):
                slugs.setdefault(key(singular(term)), concept.slug)
    for word in unlinked:
        slugs.pop(key(singular(word)), None)
    if not slugs:
        return None
    pattern = rf"(?<![\w-])(?P<term>{join_terms(slugs)})(?:e?s)?(?![\w-])"
    return Words(pattern=re.compile(pattern), slugs=slugs)


def join_terms(terms: Iterable[str]) -> str:
    """The expression that finds the longest of these terms. They are grouped by their first letter,
    because `re` would otherwise try hundreds of them at every word.
    """
    groups: dict[str, list[str]] = {}
    for term in sorted(terms, key=len, reverse=True):
        groups.setdefault(term[:1].lower(), []).append(term)
    return "|".join(
        f"(?=(?i:{spelled(group[0][:1])}))(?:{'|'.join(map(spelled, group))})"
        for group in groups.values()
    )


def spelled(term: str) -> str:
    """The expression that finds a term in HTML."""
    words = r"\s+".join(re.escape(escape(word, quote=False)) for word in term.split())
    words = words.replace("'", "['’]")
    return f"(?i:{words})" if term == term.casefold() else words


def linked(text: Text, numbers: frozenset[str]) -> Iterable[Prose | Block]:
    """The parts of a lesson's text, with terms linked. `numbers`: the lessons whose concepts the
    reader can see.
    """
    words = words_of(numbers, frozenset(text.matter.unlinked))
    return text.parts if words is None else Linker(text, words).parts()


class Linker:
    """Goes through a lesson in reading order, and knows what was explained and linked by now."""

    def __init__(self, text: Text, words: Words) -> None:
        self.text, self.words = text, words
        self.taught: dict[str, set[str]] = {}  # by section
        here = ""
        sections = {}
        for heading in text.outline:
            here = heading.id if heading.level == 2 else here
            sections[heading.id] = here
        for concept in concepts.every():
            if concept.lesson == text.matter.number:
                self.taught.setdefault(sections.get(concept.section, ""), set()).add(concept.slug)
        self.explained: set[str] = set(self.taught.get("", ()))
        self.done: set[str] = set()  # in this section

    def parts(self) -> Iterable[Prose | Block]:
        for part in self.text.parts:
            if isinstance(part, Prose):
                yield replace(part, html="".join(map(self.section, by_section(part.html))))
            else:
                yield part

    def section(self, html: str) -> str:
        """Of HTML that has a heading of the second level at most at its beginning."""
        heading = HEADING_ID.match(html)
        if heading:
            self.explained |= self.taught.get(heading["id"], set())
            self.done = set()
        self.done.update(found["slug"] for found in LINKED.finditer(html))
        return link(html, self.words, self.done, self.explained)


def link(html: str, words: Words, done: set[str], explained: Collection[str] = ()) -> str:
    """Sanitised HTML with the first of each term linked. Adds to `done`."""
    pieces, inside = PIECES.split(html), 0

    def linked_term(found: re.Match[str]) -> str:
        slug = words.slug(found["term"])
        if slug in done or slug in explained:
            return found[0]
        done.add(slug)
        return f'<a href="{reverse("concept", args=[slug])}" class="concept auto">{found[0]}</a>'

    for at, piece in enumerate(pieces):
        tag = TAG.match(piece) if at % 2 else None
        if tag and tag["name"] in CLOSED:
            inside += -1 if tag["end"] else 1
        elif at % 2 == 0 and not inside:
            pieces[at] = words.pattern.sub(linked_term, piece)
    return "".join(pieces)
