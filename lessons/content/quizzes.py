"""Quiz blocks: questions between `:::{question} ID` and `:::`, nothing else between them. What a
question is, its type knows.
"""

import re
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from markdown_it.token import Token

from lessons.content import blocks, concepts
from lessons.content.markdown import MARKDOWN
from lessons.content.problems import Problem, one_of
from lessons.content.quiz_display import Display
from lessons.content.unread import parse_block
from lessons.questions import labs, registry
from lessons.questions.model import Question, Raw
from lessons.questions.variants import survey

type Render = Callable[[str, int], str]
INFO = re.compile(r"\{question\}\s*(?P<uid>\S*)\s*")
QUESTIONS_MAX = 60
EXAMPLE = ":::{question} q-8-5-votes"
KNOWN = ("title", "pick", "exam", "ask", "draw", "display")
EXAM = {"true": True, "yes": True, "false": False, "no": False}
NAME_MAX, DEFINITION_MAX = 100, 600  # characters, of a concept
PICK = re.compile(r"(?P<pool>[a-z][a-z0-9-]{0,39})\s*=\s*(?P<k>[1-9]\d?)")
PICK_EXAMPLE = ":pick: elections=3, logs=2"


@dataclass(frozen=True, slots=True, kw_only=True)
class Names:
    """The questions and quizzes of the site: which lesson has them now, and the type each question
    has always had.
    """

    asked_in: Mapping[str, str] = field(default_factory=dict)  # uid -> number
    types: Mapping[str, str] = field(default_factory=dict)  # uid -> type
    # name -> number; a quiz keeps its lesson, since attempts are kept under it
    quizzes: Mapping[str, str] = field(default_factory=dict)
    concepts: Mapping[str, str] = field(default_factory=dict)  # defined in a text: slug -> number
    published: Mapping[str, Question] = field(default_factory=dict)  # by uid

    def has_published_runs(self, question: Question) -> bool:
        """Whether this is a prediction whose runs were tried when it was published."""
        earlier = self.published.get(question.uid)
        if earlier is None or not registry.type_of(question.type).simulates:
            return False
        return earlier.spec == question.spec

    def is_unchanged(self, question: Question) -> bool:
        earlier = self.published.get(question.uid)
        return earlier is not None and earlier.source == question.source

    def drop_published(self, problems: list[Problem], asked: list[Question]) -> list[Problem]:
        """Without the computed problems of questions that are published as they stand."""
        known = [found for one in asked if self.is_unchanged(one) for found in one.problems]
        return [problem for problem in problems if not (problem.is_computed and problem in known)]

    def beside(self, number: str, defined: Iterable[blocks.ConceptBlock]) -> Names:
        """Once the lesson defines these concepts, and no others."""
        others = {slug: where for slug, where in self.concepts.items() if where != number}
        return replace(self, concepts={one.slug: number for one in defined} | others)


NOBODY = Names()


def read(
    raw: blocks.Raw, problems: list[Problem], render: Render, borrowed: int = 0
) -> tuple[Question, ...]:
    """The questions of a block that can be read; what cannot is in `problems`."""
    for key in sorted(set(raw.options) - set(KNOWN)):
        what = f"A quiz has no option {key!r}."
        problems.append(
            Problem(
                line=raw.line,
                what=what,
                expected=one_of(key, KNOWN),
                example=":title: Check yourself",
            )
        )
    found = []
    for token in parse_block(MARKDOWN, raw.body, raw.body_line, problems):
        line = raw.body_line + (token.map or [0])[0]
        if token.type == "colon_fence" and token.level == 0:
            question = read_question(token, line, raw, problems, render)
            found += [question] if question is not None else []
        elif token.type == "inline" or token.type in ("fence", "code_block"):
            what = f"{token.content.strip()[:40]!r} is between the questions."
            problems.append(
                Problem(
                    line=line, what=what, expected="questions and nothing else.", example=EXAMPLE
                )
            )
    size = len(found) + borrowed
    if not 0 < size <= QUESTIONS_MAX and not problems:
        what = f"The quiz has {size} questions."
        problems.append(
            Problem(line=raw.line, what=what, expected=f"1 to {QUESTIONS_MAX}.", example=EXAMPLE)
        )
    return tuple(found)


def is_exam(raw: blocks.Raw, problems: list[Problem]) -> bool:
    written = raw.options.get("exam", "false")
    if written.lower() not in EXAM:
        what = f"`exam` is {written[:40]!r}."
        problems.append(
            Problem(line=raw.line, what=what, expected="true or false.", example=":exam: true")
        )
    return EXAM.get(written.lower(), True)


def read_display(raw: blocks.Raw, questions: Iterable[Question], problems: list[Problem]) -> str:
    def refuse(line: int, what: str, expected: str, advice: str = "") -> None:
        problems.append(
            Problem(
                line=line, what=what, expected=expected, example=":display: card", advice=advice
            )
        )

    display, line = raw.options.get("display", "card").lower(), raw.line_of("display")
    if display not in (known := list(map(str, Display))):
        refuse(line, f"`display` is {display[:40]!r}.", one_of(display, known))
        return Display.CARD
    if display == Display.INLINE and is_exam(raw, []):
        refuse(line, "An exam cannot be answered in the page.", "a practice quiz.")
        return Display.CARD
    for question in questions if display == Display.INLINE else ():
        if not (question.problems or registry.is_quick(question.type)):
            what = f"A question of type {question.type} cannot be answered in the page."
            refuse(
                question.line,
                what,
                "a type that is marked at once, or a quiz with a card.",
                advice="This type cannot be answered in the page. In the quiz's settings, "
                "set “Readers see” to “A link to the quiz”.",
            )
    return display


def read_concept(raw: blocks.Raw, problems: list[Problem], html: str) -> blocks.ConceptBlock:
    name, definition = raw.options.get("name", ""), " ".join(raw.body.split())
    if not (0 < len(name) <= NAME_MAX and 0 < len(definition) <= DEFINITION_MAX):
        problems.append(
            Problem(
                line=raw.line,
                what=f"The concept has a name of {len(name)} characters and a definition of "
                f"{len(definition)}.",
                expected=f"a name of 1 to {NAME_MAX}, and below it a definition of 1 to "
                f"{DEFINITION_MAX}.",
                example=":name: Split vote",
                advice=f"Give the concept a name of up to {NAME_MAX} characters, "
                f"and a definition of up to {DEFINITION_MAX}.",
            )
        )
    return blocks.ConceptBlock(
        line=raw.line, slug=raw.argument, name=name, definition=definition, html=html
    )


def read_picks(
    raw: blocks.Raw, questions: Iterable[Question], problems: list[Problem]
) -> dict[str, int]:
    """How many questions of each pool an attempt asks: fewer than there are, or the pool is of no
    use.
    """
    held = Counter(one.pool for one in questions if one.pool)
    picks = {}
    for written in filter(None, (one.strip() for one in raw.options.get("pick", "").split(","))):
        found = PICK.fullmatch(written)
        if (
            not found
            or found["pool"] not in held
            or not 0 < int(found["k"]) < held[found["pool"]]
            or found["pool"] in picks
        ):
            what = f"The pick {written[:60]!r} cannot be used."
            expected = "each pool of the quiz once, and a number below that of its questions."
            problems.append(
                Problem(
                    line=raw.line,
                    what=what,
                    expected=expected,
                    example=PICK_EXAMPLE,
                    advice="In the quiz's settings, draw fewer questions than each pool has.",
                )
            )
        else:
            picks[found["pool"]] = int(found["k"])
    for pool in sorted(set(held) - set(picks)):
        what = f"The quiz does not say how many questions of the pool {pool!r} it asks."
        problems.append(
            Problem(
                line=raw.line,
                what=what,
                expected="a pick for each pool.",
                example=PICK_EXAMPLE,
                advice=f"In the quiz's settings, say how many questions to draw from “{pool}”.",
            )
        )
    return picks


def read_question(
    token: Token, line: int, quiz: blocks.Raw, problems: list[Problem], render: Render
) -> Question | None:
    named = INFO.fullmatch(token.info.strip())
    if not named or not blocks.NAME.fullmatch(named["uid"]):
        what = f"{token.info.strip()[:40]!r} is not a question with an id."
        problems.append(
            Problem(
                line=line,
                what=what,
                expected="small letters, digits and hyphens, at most 40.",
                example=EXAMPLE,
            )
        )
        return None
    if not closed(token, quiz.body):
        problems.append(
            Problem(
                line=line,
                what="The question is never closed.",
                expected="a line ::: after it.",
                example=":::",
            )
        )
        return None
    options, body, used = blocks.options_of(token.content)
    raw = Raw(
        uid=named["uid"],
        options=options,
        body=body,
        line=line,
        body_line=line + used + 1,
        source=token.content,
        render=render,
    )
    question = registry.read(raw)
    problems.extend(question.problems)
    return question


def closed(token: Token, body: str) -> bool:
    lines = body.splitlines()
    start, end = token.map or [0, 0]
    last = lines[end - 1].strip() if 0 < end <= len(lines) else ""
    return end - 1 > start and len(last) >= 3 and not last.strip(":")


def wrong(
    questions: list[Question],
    number: str,
    lab_info: Callable[[str], Mapping[str, Any] | None],
    names: Names,
) -> list[Problem]:
    """What cannot be seen in a question alone."""
    found: list[Problem] = []
    seen: set[str] = set()
    for question in questions:
        found += wrong_name(question, number, names, seen)
        seen.add(question.uid)
        if question.problems and names.is_unchanged(question):
            continue
        found += wrong_concepts(question, names)
        with labs.trial_runs(labs.are_trials_wanted() and not names.has_published_runs(question)):
            found += registry.type_of(question.type).problems(question, lab_info)
        if not names.is_unchanged(question):  # or a stricter release would stop its lesson
            found += survey.find_problems(question)
    return found


def wrong_quizzes(found: Iterable[blocks.QuizBlock], number: str, names: Names) -> list[Problem]:
    """Names that another quiz has."""
    problems: list[Problem] = []
    seen: set[str] = set()
    for block in found:
        here = names.quizzes.get(block.name, number)
        if block.name in seen or here != number:
            where = "twice in this lesson" if block.name in seen else f"in lesson {here} already"
            what, expected = (
                f"The quiz {block.name!r} is {where}.",
                "a name of its own for each quiz of the site.",
            )
            problems.append(
                Problem(
                    line=block.line,
                    what=what,
                    expected=expected,
                    example="::::{quiz} check-8-5",
                    remedy="rename",
                )
            )
        seen.add(block.name)
    return problems


def wrong_name(
    question: Question, number: str, names: Names, seen: Container[str]
) -> list[Problem]:
    here, before = (
        names.asked_in.get(question.uid, number),
        names.types.get(question.uid, question.type),
    )
    if question.uid in seen or here != number:
        where = "twice in this lesson" if question.uid in seen else f"in lesson {here} already"
        what = f"The question {question.uid!r} is {where}."
        return [
            Problem(
                line=question.line,
                what=what,
                expected="an id of its own for each question of the site.",
                example=f"{EXAMPLE}-2",
                remedy="rename",
            )
        ]
    if before != question.type:
        what = f"The question {question.uid!r} was of type {before} and is now {question.type}."
        expected = (
            "a new id for a question of another type, since answers are kept under the old one."
        )
        return [
            Problem(
                line=question.line,
                what=what,
                expected=expected,
                example=f"{EXAMPLE}-2",
                advice="The earlier answers to this question do not fit its new type.",
                remedy="rename",
            )
        ]
    return []


def wrong_definitions(
    defined: Iterable[blocks.ConceptBlock], number: str, names: Names
) -> list[Problem]:
    """Concepts that a file, another lesson or an earlier block defines too."""
    problems = []
    taken = {slug: where for slug, where in names.concepts.items() if where != number}
    taken |= {slug: one.lesson for slug, one in concepts.by_slug().items()}
    for block in defined:
        if block.slug in taken:
            problems.append(
                Problem(
                    line=block.line,
                    what=f"Lesson {taken[block.slug]} already has the concept {block.slug!r}.",
                    expected="a slug of its own for each concept of the site.",
                    example=f":::{{concept}} {block.slug}-2",
                    remedy="rename",
                    advice=f"Lesson {taken[block.slug]} already defines this concept.",
                )
            )
        taken[block.slug] = number
    return problems


def wrong_concepts(question: Question, names: Names) -> list[Problem]:
    known = {*concepts.by_slug(), *names.concepts}
    unknown = [slug for slug in question.concepts if slug not in known and not concepts.faults()]
    return [
        Problem(
            line=question.line,
            what=f"There is no concept {slug!r}.",
            expected=one_of(slug, sorted(known)),
            example=":concepts: majority",
        )
        for slug in unknown
    ]


def check_needed_pages(
    questions: Iterable[Question], anchors: Mapping[str, set[str] | None]
) -> Iterator[Problem]:
    """A lesson that is withdrawn or cannot be read is no fault of the questions that need it."""
    for question in questions:
        for page in question.pages:
            number, _, id = page.partition("/")
            known = anchors.get(number)
            if not id or (known is not None and id not in known):
                yield Problem(
                    line=question.line,
                    what=f"The question needs the page {page[:60]!r}, which does not exist.",
                    expected="a lesson's number, a slash and the id of the page's first heading.",
                    example=f":{registry.PAGES}: 8.5/election",
                    advice="One of its “Needed pages” does not exist. Remove that page.",
                )
