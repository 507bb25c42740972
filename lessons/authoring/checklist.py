"""Checks that run before a lesson is published. Errors block it, and the author judges warnings."""

import re
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, replace
from decimal import Decimal

from django.template import TemplateDoesNotExist
from django.template.loader import get_template

from labs.runs.workers import take_turns
from labs.users import AnyUser
from lessons.authoring.import_reports import check_missing_pictures, check_speaker_notes
from lessons.content import blocks, concepts, media, pages, text_limits
from lessons.content.course_files import anchors_of
from lessons.content.front_matter import EXAMPLES, NOTHING
from lessons.content.links import LabLink, LessonLink
from lessons.content.problems import Problem
from lessons.content.references import check, list_outdated_terms
from lessons.content.text import Prose, Text, parse
from lessons.course import embeds
from lessons.item_bank import variant_stock
from lessons.item_bank.borrowing import check_references
from lessons.item_bank.twins import check_twins
from lessons.media import folders
from lessons.models import Lesson
from lessons.publishing import importing
from lessons.questions import item_flaws, registry, trials
from lessons.questions.variants import survey

SHOWN_MAX = 50
PAGE_MINUTES_MAX = 20
INSECURE = re.compile(r"\]\(http://[^)\s]+|<http://[^>\s]+")
UNSEEN = re.compile("[\u00ad\u200b\u2060\U000e0000-\U000e007f]")
FROM_WORD = re.compile(r"^\s*[•◦▪·\uf0b7\uf0a7]\s|^o\t|^[^\t]*\w\t+\w")
TITLE = re.compile(r"<title[^>]*>\s*\S")


@dataclass(frozen=True, slots=True, kw_only=True)
class Checklist:
    """In the order of the lines, except that the warnings begin with those about twins."""

    errors: tuple[Problem, ...]
    warnings: tuple[Problem, ...]

    @property
    def is_pending(self) -> bool:
        """Whether only a worker's unfinished trials keep the lesson from being published."""
        return bool(self.errors) and all(error.is_pending for error in self.errors)


def check_lesson(lesson: Lesson, source: str, author: AnyUser | None = None) -> Checklist:
    return build_checklist(lesson, source, find_errors(lesson, source), author)


def find_errors(lesson: Lesson, source: str) -> list[Problem]:
    """Lists the errors that prevent publishing. Only new and changed questions are tried."""
    text = parse(source)
    if text.unread:  # any other finding may come from the text that is missing
        return text.unread
    errors = list(text.problems)
    if text.matter is not NOTHING and text.matter.number != lesson.number:
        errors.append(report_wrong_number(text, lesson))
    elif text.matter is not NOTHING and not any(text_limits.merge_markers(source)):
        names = importing.collect_names([text])
        anchors = {**importing.collect_anchors(), lesson.number: anchors_of(text)}
        errors = names.drop_published(errors, text.questions)
        readable = drop_unreadable_parts(replace(text, problems=list(errors)))
        errors += [
            *check(readable, embeds.find_lab_info, anchors, names),
            *folders.problems(text),
            *check_references(text),
            *check_headings(text),
            *check_lost_anchors(lesson, text),
        ]
    return [error for error in errors if not error.is_pending] or errors


def build_checklist(
    lesson: Lesson, source: str, errors: list[Problem], author: AnyUser | None
) -> Checklist:
    """Adds the warnings. They survey the variants of every question, which takes seconds, so call
    it only for a page that shows them.
    """
    text = parse(source)
    if text.unread:
        return Checklist(errors=sort_problems(errors), warnings=())
    surveyed = () if errors else survey_predictions(text)
    faults = (fault for one in take_turns(text.questions) for fault in survey.find_problems(one))
    tolerated = [fault for fault in (*faults, *text.problems) if fault not in errors]  # published
    warnings = sort_problems([*find_warnings(text, source), *surveyed, *tolerated])
    return Checklist(
        errors=sort_problems(errors), warnings=list_twins(lesson, text, author) + warnings
    )


def list_twins(lesson: Lesson, text: Text, author: AnyUser | None) -> tuple[Problem, ...]:
    return sort_problems(list(check_twins(lesson, text, author)))


def survey_predictions(text: Text) -> Iterator[Problem]:
    """Only those that are new or whose runs have changed, because each can take seconds."""
    uids = [question.uid for question in text.questions]
    versions = variant_stock.select_simulated().filter(question__uid__in=uids)
    published = list(versions.values_list("spec", "key"))
    for question in text.questions:
        if (question.spec, question.key) not in published:
            yield from trials.find_warnings(question)


def drop_unreadable_parts(text: Text) -> Text:
    """Removes what would only report a mistake again: faulty quizzes, and whatever may point at a
    lab block that could not be read.
    """
    faulty_starts = {
        span.start for span in text.spans if any(problem.line in span for problem in text.problems)
    }
    is_lost = bool(
        faulty_starts - {part.line for part in text.parts if not isinstance(part, Prose)}
    )
    parts = [
        part
        for part in text.parts
        if not (isinstance(part, blocks.QuizBlock) and part.line in faulty_starts)
        and not (isinstance(part, blocks.GuideBlock) and is_lost)
    ]
    links = [link for link in text.links if not (isinstance(link, LabLink) and is_lost)]
    return replace(text, parts=parts, links=links)


def sort_problems(problems: list[Problem]) -> tuple[Problem, ...]:
    return tuple(sorted(problems, key=lambda problem: problem.line)[:SHOWN_MAX])


def report_wrong_number(text: Text, lesson: Lesson) -> Problem:
    what = f"The text says it is lesson {text.matter.number}."
    return Problem(
        line=2, what=what, expected="the lesson being edited.", example=f'id: "{lesson.number}"'
    )


def check_headings(text: Text) -> Iterator[Problem]:
    """Checks the levels, because screen readers navigate by them and only two are shown below the
    title.
    """
    before = 1
    for line, level in text.levels:
        if level > 3:
            what, expected = (
                f"The heading is of level {level}.",
                "level 2 or 3; the others are not shown as headings.",
            )
            yield Problem(
                line=line,
                what=what,
                expected=expected,
                example="### A part of a section",
                advice="This heading is too deep, because a page has only two levels.",
                remedy="level:3",
            )
        elif level > before + 1:
            what = f"The heading is of level {level} under one of level {before}."
            yield Problem(
                line=line,
                what=what,
                expected=f"level {before + 1} first.",
                example=f"{'#' * (before + 1)} A section",
                advice="A subheading needs a heading above it.",
                remedy=f"level:{before + 1}",
            )
        before = min(level, 3)


def check_lost_anchors(lesson: Lesson, text: Text) -> Iterator[Problem]:
    """Reports the anchors that this text removes although other lessons or concepts point
    at them.
    """
    if lesson.standing is None:
        return
    before = parse(lesson.standing.source)
    lost = anchors_of(before) - anchors_of(text)
    lost_headings = {heading.id for heading in before.outline} - {
        heading.id for heading in text.outline
    }
    for other in importing.list_published() if lost else ():
        if other.published and other.pk != lesson.pk:
            for line, number, anchor in list_pointers(parse(other.published.source)):
                if number == lesson.number and anchor in lost:
                    referrer = f"Lesson {other.number}, line {line}, points"
                    yield report_lost_anchor(text, anchor, referrer)
    for concept in concepts.every():
        if concept.lesson == lesson.number and concept.section in lost_headings:
            yield report_lost_anchor(text, concept.section, f"The concept {concept.slug!r} points")


def list_pointers(text: Text) -> Iterator[tuple[int, str, str]]:
    """The line, lesson and anchor of each link, and of each page that a question needs."""
    for link in text.links:
        if isinstance(link, LessonLink):
            yield link.line, link.number, link.anchor
    for question in text.questions:
        for page in question.pages:
            number, _, anchor = page.partition("/")
            yield question.line, number, anchor


def report_lost_anchor(text: Text, anchor: str, referrer: str) -> Problem:
    what = f"{referrer} at #{anchor}, which this text does not have."
    line = text.outline[0].line if text.outline else 1
    return Problem(
        line=line,
        what=what,
        expected="a heading that takes the place of the old one.",
        example=f"## The new words {{#{anchor}}}",
        advice=f"{re.sub(r', line [0-9]+,', '', referrer)} at the heading "
        f"“{anchor.replace('-', ' ')}”, which is gone. Choose one that takes its place.",
        remedy=f"anchor:{anchor}",
    )


def find_warnings(text: Text, source: str) -> Iterator[Problem]:
    yield from dict.fromkeys(text.warnings)
    yield from check_page_lengths(text)
    yield from check_labs_on_other_pages(text)
    yield from check_outdated_guides(text)
    yield from check_drawing_titles(text)
    yield from check_alternative_texts(text)
    yield from check_missing_pictures(source)
    yield from check_speaker_notes(text)
    yield from check_pasted_layout(source)
    for slug in sorted(set(text.matter.concepts) - set(concepts.by_slug())):
        yield Problem(
            line=1,
            what=f"No file describes the concept {slug!r}.",
            expected="only concepts that the course has.",
            example="concepts: [majority]",
            remedy=f"concept:{slug}",
        )
    withdrawn_numbers = set(Lesson.objects.exclude(withdrawn=None).values_list("number", flat=True))
    for link in text.links:
        if isinstance(link, LessonLink) and link.number in withdrawn_numbers:
            what = f"Lesson {link.number} is withdrawn."
            yield Problem(
                line=link.line,
                what=what,
                expected="a lesson that readers can open.",
                example="(lesson:8.3)",
                advice=f"{what} Link to another one.",
            )
    for quiz in text.quizzes:
        yield from check_pool_points(quiz)
    for question in text.questions:
        yield from registry.type_of(question.type).warnings(question)
        yield from item_flaws.tells(question)
    for line, words in enumerate(text_limits.lines_of(source), 1):
        if INSECURE.search(words):
            yield Problem(
                line=line,
                what="A link goes to http:.",
                expected="https:, which nobody on the way can change.",
                example="https://raft.github.io/",
                advice="This link uses http, so anybody on the way can change its page.",
                remedy="https",
            )
        unseen = UNSEEN.search(words)
        if unseen:
            what = f"The text has the invisible character {text_limits.name_of(unseen[0])}."
            yield Problem(
                line=line,
                what=what,
                expected="none, unless you need it.",
                example="the word typed again",
                remedy="invisible",
                advice=what,
            )


def check_page_lengths(text: Text) -> Iterator[Problem]:
    lines = {heading.id: heading.line for heading in text.sections}
    for page in pages.divide(text):
        if page.minutes > PAGE_MINUTES_MAX:
            yield Problem(
                line=lines.get(page.id, 1),
                what=f"The page {page.title!r} takes about {page.minutes} minutes.",
                expected="pages of 8 to 15 minutes.",
                example=EXAMPLES["pages"],
                advice=f"This page takes about {page.minutes} minutes. Aim for 8 to 15.",
                remedy="divide",
            )


def check_labs_on_other_pages(text: Text) -> Iterator[Problem]:
    starts = pages.find_starts(text)
    lines = [heading.line for heading in text.sections if heading.id in starts][1:]
    page_of_lab = {lab.name: bisect_right(lines, lab.line) for lab in text.labs}
    guides = [part for part in text.parts if isinstance(part, blocks.GuideBlock)]
    links = [link for link in text.links if isinstance(link, LabLink)]
    for kind, uses in (("guide", guides), ("link", links)):
        for use in uses:
            page = bisect_right(lines, use.line)
            if page_of_lab.get(use.name, page) != page:
                yield Problem(
                    line=use.line,
                    what=f"This {kind} drives a lab on another page, so readers see it on both.",
                    expected="a lab, its guides and its links on one page.",
                    example=blocks.KINDS["lab"],
                    advice=f"This {kind} drives a figure on another page, so readers see the "
                    "figure on both. Move them to one page.",
                )


def check_outdated_guides(text: Text) -> Iterator[Problem]:
    labs = {lab.name: lab for lab in text.labs}
    for guide in text.parts:
        if isinstance(guide, blocks.GuideBlock) and (lab := labs.get(guide.name)):
            for term in list_outdated_terms(guide, lab, embeds.find_lab_info(lab.lab))[:1]:
                yield Problem(
                    line=guide.line,
                    what=f"The figure has been redrawn and no longer shows {term!r}, so readers "
                    "see it without this guide.",
                    expected="steps that use the figure's present controls and numbers.",
                    example=blocks.KINDS["guide"],
                    advice="The figure has been redrawn, so readers see it without this guide. "
                    "Choose what its steps wait for again, or record a new guide.",
                )


def check_pool_points(quiz: blocks.QuizBlock) -> Iterator[Problem]:
    """Reports pools whose questions have different points, since one attempt could then earn more
    than another.
    """
    points: dict[str, set[Decimal]] = {}
    for question in quiz.questions:
        points.setdefault(question.pool, set()).add(question.points)
    for pool in sorted(name for name, values in points.items() if name and len(values) > 1):
        what = f"The questions of the pool {pool!r} do not have the same points."
        yield Problem(
            line=quiz.line, what=what, expected="equal points in a pool.", example=":points: 1"
        )


def check_alternative_texts(text: Text) -> Iterator[Problem]:
    for link in folders.links_of(text):
        if link.alt == "":
            yield Problem(
                line=link.line,
                what="The picture has no alternative text for readers who cannot see it.",
                expected="a sentence that says what it shows.",
                example=media.EXAMPLE,
                advice="Say what the picture shows, for readers who cannot see it.",
            )


def check_pasted_layout(source: str) -> Iterator[Problem]:
    """Reports a word processor's bullets and tab stops, which Markdown runs together."""
    in_code = before = False
    for line, words in enumerate(text_limits.lines_of(source), 1):
        in_code ^= words.lstrip().startswith(("```", "~~~"))
        here = not in_code and not words.startswith("    ") and bool(FROM_WORD.search(words))
        if here and not before:
            yield Problem(
                line=line,
                what="This looks like a list or table from a word processor, but readers will see "
                "one paragraph.",
                expected="a real list or table.",
                example="- An item of a list",
                remedy="layout",
            )
        before = here


def check_drawing_titles(text: Text) -> Iterator[Problem]:
    for part in text.parts:
        if isinstance(part, blocks.FigureBlock) and not has_title(part.template):
            what = f"The drawing {part.name!r} has no text for readers who cannot see it."
            yield Problem(
                line=part.line,
                what=what,
                expected="a <title> in its file that describes the whole drawing.",
                example="<title>Two majorities of five share a server</title>",
                advice="This drawing has no description for readers who cannot see it, "
                "so describe it in the caption.",
            )


def has_title(template: str) -> bool:
    try:
        return bool(TITLE.search(get_template(template).template.source))  # type: ignore[attr-defined]
    except TemplateDoesNotExist:
        return True  # said among the errors
