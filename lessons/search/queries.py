"""Full-text search over what readers may open: sections of published lessons, concepts, labs,
exercises and briefs.

Readers type names, questions and symptoms, so an entry need not have all of their words. Each word
counts by how few entries have its stem, and most in a title or among the words that authors write
beside a concept. Idioms are read as the terms that they stand for. A word also finds its synonyms,
which count a little less, and an entry rises if one of its names says nearly what the question
says. Words that the course does not know are replaced by the nearest it knows, or else left out
and named. Quotes and -word are operators, and whoever types them gets exactly what they ask for.
A lesson's number finds that lesson and its pages.

Spelling is corrected without `pg_trgm`, which not every database allows, and only with the words of
public lessons, because all readers share that vocabulary.
"""

import re
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import cache, lru_cache, reduce
from math import log
from operator import or_
from typing import Any

from django.contrib.postgres.search import SearchHeadline, SearchQuery, SearchRank
from django.db import connection
from django.db.models import Count, F, FloatField, Func, Max, Q, QuerySet, Value
from django.urls import reverse
from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import own_concepts
from lessons.concepts.published_concepts import load_readable_concepts
from lessons.content.front_matter import NUMBER
from lessons.content.topics import list_topics
from lessons.course.outlines import list_hidden_anchors, load_shape
from lessons.models import Lesson, SearchEntry
from lessons.search.english import FILLERS, SYNONYMS, replace_idioms
from lessons.search.spellings import find_respelled, remove_accents
from lessons.search.topic_names import REVISING, match_topics

LENGTH_MAX = 200  # characters asked for
SHOWN_MAX = 30
TOPICS_MAX = 3
TERMS_MAX = 25  # words that are searched for
CORRECTED_MAX = 5  # words; each is held against every word of the course
ALIKE = 0.82  # from 0 to 1, a word and what it is taken for
LEAST = 0.3  # of the best score, below which an entry is not shown
WEIGHTS = [0.05, 0.35, 0.8, 1.0]  # of D, C, B and A, as `models.VECTOR` gives them
NAMED = 1.5  # what a name adds that is the whole question
RESEMBLING = 3.0  # what a name adds that has the same stems as the question, or their synonyms
SYNONYM = 0.7  # what a synonym counts, where the word itself counts 1
WHOLE = 0.999  # a share that is all but for rounding
LONG = Value(1)  # long texts weigh less
BEGUN = "*"  # what stands for the last word as the beginning of one
PAGES: dict[str, str] = {
    SearchEntry.Kind.CONCEPT: "concept",
    SearchEntry.Kind.LAB: "labs:lab",
    SearchEntry.Kind.EXERCISE: "exercises:editor",
    SearchEntry.Kind.BRIEF: "studio:brief",
}
WAYS = {"by_stem": "english", "as_written": "simple"}
# Around what was found, and in place of < and > (the database leaves out what looks like a tag),
# until all is escaped. Entries have no control characters.
START, STOP, LESS, GREATER = "\x02", "\x03", "\x04", "\x05"
# how much of a piece is held against its text; the database leaves out the marks at its end
EDGE, ENDS = 30, ".,:;!?)”"
AROUND = 20  # words on each side of a match that the database cannot mark
WORD = re.compile(r"\w+")
LESSON = re.compile(rf"(?:lesson\s+)?(?P<number>{NUMBER.pattern})", re.IGNORECASE)
OPERATORS = re.compile(r'"|(^|\s)-\w')
TITLE_OPTIONS = {"start_sel": START, "stop_sel": STOP, "highlight_all": True}
TEXT_OPTIONS = {
    "start_sel": START,
    "stop_sel": STOP,
    "min_words": 25,
    "max_words": 45,
    "short_word": 0,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    kind: str  # as readers see it: "Lesson 8.5", "Concept, 8.5", "Lab"
    url: str
    title: SafeString  # escaped, what was found in <mark>
    text: SafeString
    is_topic: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SearchResults:
    words: str
    meant: str = ""  # the words that were searched for instead, "" for those asked for
    missing: tuple[str, ...] = ()  # the words that no entry has, which were left out
    count: int = 0
    results: tuple[Result, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Term:
    """A word that was asked for. `worth`: the fewer entries have it, the more it says."""

    word: str
    query: SearchQuery
    wider: SearchQuery  # the word or a synonym
    meanings: frozenset[str]  # the stems of both
    worth: float


def search_entries(words: str, user: AnyUser = readers.VISITOR) -> SearchResults:
    """Finds the best `SHOWN_MAX` entries for at most `LENGTH_MAX` characters, best first."""
    entries = select_readable(user)
    if (named := LESSON.fullmatch(words)) and (sections := list_sections(entries, named["number"])):
        return build_results(words, "", SearchQuery(words, config="simple"), sections)
    if OPERATORS.search(words):
        query = SearchQuery(words, config="english", search_type="websearch")
        rank = SearchRank(F("vector"), query, normalization=LONG)
        chosen = entries.filter(vector=query).order_by(-rank, "kind", "key")
        return build_results(words, "", query, list(chosen.values_list("pk", flat=True)))
    terms, unknown = parse_terms(words, entries)
    if meant := correct_spelling(words, unknown) if unknown else "":
        terms, unknown = parse_terms(meant, entries)
    topics = find_topics(meant or words, user)
    if not terms:
        return SearchResults(words=words, count=len(topics), results=topics)
    any_term = reduce(or_, (term.wider for term in terms))
    ranked = rank_entries(terms, any_term, meant or words, entries)
    return replace(build_results(words, meant, any_term, ranked, topics), missing=tuple(unknown))


def list_sections(entries: QuerySet[SearchEntry], number: str) -> list[int]:
    """A lesson's own entry, and then the first section of each of its pages."""
    own = entries.filter(kind=SearchEntry.Kind.SECTION, lesson__number=number)
    by_place = dict(own.values_list("place", "pk"))
    if not by_place:
        return []
    pages = load_shape(Lesson.objects.get(number=number)).pages
    places = dict.fromkeys(["", *(page.id for page in pages)])
    return [by_place[place] for place in places if place in by_place]


def build_results(
    words: str, meant: str, query: SearchQuery, chosen: list[int], topics: tuple[Result, ...] = ()
) -> SearchResults:
    entries = load_highlighted(chosen[: SHOWN_MAX - len(topics)], query)
    results = (*topics, *(build_result(entry, split_words(meant or words)) for entry in entries))
    return SearchResults(words=words, meant=meant, count=len(topics) + len(chosen), results=results)


def find_topics(words: str, user: AnyUser) -> tuple[Result, ...]:
    """The topics that these words ask for, if the user may read one of their concepts."""
    topics = list_topics()
    names = (REVISING, *(name for topic in topics for name in (topic.name, *topic.search)))
    stemmed = stem_words(sorted(split_words(words) - FILLERS))
    asked = {stem for stems in stemmed.values() for stem in stems}
    return tuple(
        Result(
            kind="Topic",
            url=reverse("topic", args=[topic.slug]),
            title=escape(topic.name),
            text=escape(f"{topic.summary} Revise it in one place, and test yourself."),
            is_topic=True,
        )
        for topic in match_topics(topics, asked, stem_phrases(names))[:TOPICS_MAX]
        if load_readable_concepts(user, topic.concepts)
    )


@lru_cache(maxsize=1)
def stem_phrases(phrases: tuple[str, ...]) -> dict[str, set[str]]:
    return {phrase: set(stems) for phrase, stems in stem_words(list(phrases)).items()}


def select_readable(user: AnyUser) -> QuerySet[SearchEntry]:
    lessons = readers.list_readable(user)
    entries = SearchEntry.objects.filter(Q(lesson__isnull=True) | Q(lesson__in=lessons))
    for lesson in lessons:
        if hidden := list_hidden_anchors(user, lesson):
            taught = own_concepts.list_lesson_concepts(lesson.number)
            slugs = [concept.slug for concept in taught if concept.section in hidden]
            entries = entries.exclude(kind=SearchEntry.Kind.CONCEPT, key__in=slugs)
            entries = entries.exclude(
                kind=SearchEntry.Kind.SECTION, lesson=lesson, place__in=hidden
            )
    return entries


def parse_terms(words: str, entries: QuerySet[SearchEntry]) -> tuple[list[Term], list[str]]:
    """Returns the terms to search for, and the words that no entry has."""
    typed = list(dict.fromkeys(WORD.findall(replace_idioms(words))))[:TERMS_MAX]
    stemmed = stem_words(typed)
    stemmed = {
        word: word_stems for word, word_stems in stemmed.items() if word not in FILLERS
    } or stemmed
    queries = {
        word: make_raw_query(" & ".join(map(quote_word, word_stems)))
        for word, word_stems in stemmed.items()
    }
    if typed and typed[-1] not in FILLERS:  # it may be unfinished, unless there is such a word
        queries[BEGUN] = make_raw_query(f"{quote_word(typed[-1])}:*")
    others = {word: load_synonyms().get(stemmed.get(word, [""])[0], ()) for word in queries}
    for word in stemmed:
        others[word] += () if word.isascii() else (remove_accents(word),)
    wider = {
        word: reduce(or_, (make_raw_query(quote_word(other)) for other in others[word]), query)
        for word, query in queries.items()
    }
    counts = entries.aggregate(
        every=Count("pk"),
        **{f"n{n}": Count("pk", filter=Q(vector=query)) for n, query in enumerate(wider.values())},
    )
    having = {word: counts[f"n{n}"] for n, word in enumerate(queries)}
    if typed and having.get(typed[-1]):
        having.pop(BEGUN, None)
    elif having.get(BEGUN):
        having.pop(typed[-1], None)
    terms = [
        Term(
            word=word,
            query=queries[word],
            wider=wider[word],
            meanings=frozenset((*stemmed.get(word, ()), *others[word])),
            worth=log(1 + counts["every"] / n),
        )
        for word, n in having.items()
        if n
    ]
    return terms, [word for word, n in having.items() if not n and word != BEGUN]


def stem_words(words: list[str]) -> dict[str, list[str]]:
    """Returns the stems of each word. Stop words such as "the" have none and are left out."""
    with connection.cursor() as cursor:
        sql = (
            "SELECT word, tsvector_to_array(to_tsvector('english', word)) "
            "FROM unnest(%s::text[]) AS word"
        )
        cursor.execute(sql, [words])
        return {word: word_stems for word, word_stems in cursor.fetchall() if word_stems}


@cache
def load_synonyms() -> dict[str, tuple[str, ...]]:
    """Maps each stem that has synonyms to their stems."""
    stemmed = stem_words(" ".join(SYNONYMS).split())
    groups = [[stemmed[word][0] for word in line.split()] for line in SYNONYMS]
    return {
        stem: tuple(other for other in group if other != stem) for group in groups for stem in group
    }


def quote_word(word: str) -> str:
    """A word holds neither quotes nor backslashes."""
    return f"'{word}'"


def make_raw_query(words: str) -> SearchQuery:
    return SearchQuery(words, config="simple", search_type="raw")


def rank_entries(
    terms: list[Term], query: SearchQuery, words: str, entries: QuerySet[SearchEntry]
) -> list[int]:
    """Orders entries by how much of the question they have, and where. Those with little of it are
    left out.
    """
    ranks = {f"rank_{n}": make_rank(term) for n, term in enumerate(terms)}
    rows = entries.filter(vector=query).annotate(**ranks).only("kind", "key", "title", "words")
    stemmed = stem_words(list(split_words(" ".join(f"{row.title} {row.words}" for row in rows))))
    total_worth = sum(term.worth for term in terms)
    typed = dict.fromkeys(split_words(words), 0.0) | {term.word: term.worth for term in terms}
    scores = []
    for entry in rows:
        matches = [
            (term.worth, getattr(entry, rank)) for term, rank in zip(terms, ranks, strict=True)
        ]
        share = sum(worth for worth, rank in matches if rank) / total_worth
        named = score_naming(entry, typed) / total_worth
        near = (
            max(score_resemblance(name, terms, stemmed) for name in list_entry_names(entry))
            / total_worth
        )
        bonus = NAMED * named + RESEMBLING * near**2
        score = sum(worth * rank for worth, rank in matches) * share * (1 + bonus)
        concept = entry.kind == SearchEntry.Kind.CONCEPT
        first = named > WHOLE and (2 if concept else 1)
        scores.append((-first, -score, share > WHOLE, entry.kind, entry.key, entry.pk))
    least = min((score for _, score, *_ in scores), default=0) * LEAST
    return [
        pk for first, score, whole, _, _, pk in sorted(scores) if first or whole or score <= least
    ]


def make_rank(term: Term) -> Func:
    def rank(query: SearchQuery) -> SearchRank:
        return SearchRank(F("vector"), query, weights=WEIGHTS, normalization=LONG)

    others = (rank(make_raw_query(quote_word(stem))) * SYNONYM for stem in sorted(term.meanings))
    return Func(rank(term.query), *others, function="GREATEST", output_field=FloatField())


def list_entry_names(entry: SearchEntry) -> list[set[str]]:
    """The words of its title, also without what follows a colon, and of each phrase that authors
    wrote beside it.
    """
    names = (entry.title, entry.title.partition(":")[0], *entry.words.split("\n"))
    return [split_words(name) for name in names]


def score_resemblance(name: set[str], terms: list[Term], stemmed: dict[str, list[str]]) -> float:
    """Adds up the worth of the terms that the name has, reduced by how much else the name says."""
    own = {stem for word in name for stem in stemmed.get(word, ())}
    shared = [term for term in terms if term.meanings & own]
    return sum(term.worth for term in shared) * min(1, len(shared) / len(own)) if own else 0


def score_naming(entry: SearchEntry, typed: dict[str, float]) -> float:
    """Adds up the worth of the typed words that form a name of the entry."""
    return max(
        sum(typed[word] for word in words) if words <= typed.keys() else 0
        for words in list_entry_names(entry)
    )


def split_words(text: str) -> set[str]:
    return set(WORD.findall(text.lower()))


def load_highlighted(chosen: list[int], query: SearchQuery) -> list[Any]:
    """Loads the entries with their matches marked, in the same order."""
    heads = make_headlines("title", query, **TITLE_OPTIONS) | make_headlines(
        "text", query, **TEXT_OPTIONS
    )
    entries = SearchEntry.objects.select_related("lesson__published")
    shown = entries.defer("lesson__published__source").annotate(**heads).in_bulk(chosen)
    return [shown[pk] for pk in chosen if pk in shown]


def make_headlines(field: str, query: SearchQuery, **options: Any) -> dict[str, SearchHeadline]:
    """Marks matches in both ways in which words are stored: by stem, and as written."""
    text = Func(F(field), Value("<>"), Value(LESS + GREATER), function="translate")
    return {
        f"{field}_{way}": SearchHeadline(text, query, config=config, **options)
        for way, config in WAYS.items()
    }


def build_result(entry: Any, typed: set[str]) -> Result:
    return Result(
        kind=describe_kind(entry),
        url=build_url(entry),
        title=highlight_field(entry, "title", typed),
        text=highlight_field(entry, "text", typed),
    )


def describe_kind(entry: SearchEntry) -> str:
    if entry.lesson is None:
        return entry.get_kind_display()
    return (
        f"Lesson {load_shape(entry.lesson).find_host(entry.place) or entry.lesson.number}"
        if entry.kind == SearchEntry.Kind.SECTION
        else f"Concept, {entry.lesson.number}"
    )


def build_url(entry: SearchEntry) -> str:
    if entry.kind in PAGES or entry.lesson is None:
        return reverse(PAGES[entry.kind], args=[entry.key])
    return load_shape(entry.lesson).address(entry.lesson.number, entry.place)


def highlight_field(entry: Any, field: str, typed: set[str]) -> SafeString:
    """Escapes the text before it marks the matches, so that no character of it becomes markup."""
    ways = [getattr(entry, f"{field}_{way}") for way in WAYS]
    best = max(ways, key=lambda text: text.count(START)).replace(LESS, "<").replace(GREATER, ">")
    if START not in best and (word := find_respelled(getattr(entry, field), typed)):
        before = " ".join(word.string[: word.start()].split(" ")[-AROUND:])
        after = " ".join(word.string[word.end() :].split(" ")[:AROUND])
        best = f"{before}{START}{word[0]}{STOP}{after}"
    bare = best.replace(START, "").replace(STOP, "")
    if not getattr(entry, field).startswith(bare[:EDGE]):
        best = f"… {best}"
    if not getattr(entry, field).rstrip(ENDS).endswith(bare.rstrip(ENDS)[-EDGE:]):
        best = f"{best} …"
    return mark_safe(escape(best).replace(START, "<mark>").replace(STOP, "</mark>"))  # noqa: S308 - escaped, and the marks are ours


def correct_spelling(words: str, unknown: list[str]) -> str:
    """Replaces the words that the course does not know by the nearest that it does. Returns "" if
    there is nothing to replace.
    """
    entries = select_readable(readers.VISITOR).aggregate(
        count=Count("pk"), newest=Max("updated_at")
    )
    known = load_vocabulary(entries["count"], entries["newest"])
    corrected = words
    for word in unknown[:CORRECTED_MAX]:
        for near in get_close_matches(word, known.get(len(word), ()), n=1, cutoff=ALIKE):
            corrected = re.sub(rf"\b{word}\b", near, corrected, flags=re.IGNORECASE)
    return corrected if corrected != words else ""


@lru_cache(maxsize=1)
def load_vocabulary(count: int, newest: Any) -> dict[int, tuple[str, ...]]:
    """Words of public entries that have a length within two of the key. All readers share them. The
    arguments say which state of the entries they are kept for.
    """
    texts = (
        " ".join(texts)
        for texts in select_readable(readers.VISITOR).values_list("title", "words", "text")
    )
    words = sorted(
        {
            word.lower()
            for text in texts
            for word in WORD.findall(text)
            if len(word) > 3 and word.isalpha()
        }
    )
    return {
        length: tuple(word for word in words if abs(len(word) - length) <= 2)
        for length in range(2, 30)
    }
