"""What single and multiple choice share: `- [x] {b} 3 | Why.`"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any, ClassVar

from lessons.content.problems import Problem
from lessons.questions import (
    answer_fields,
    answer_statistics,
    body_lines,
    compatibility,
    numbers,
    rendering,
    shuffling,
)
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.forms import FEEDBACK, Field, Options, Row, Rows
from lessons.questions.model import VARIANT, Answers, Item, Question, QuestionType, Raw, Unreadable
from lessons.questions.variants.errors import Coincidence, FormulaError
from lessons.questions.variants.template import SHOWN
from lessons.questions.variants.variant import Variant

START = r"- \["
CHOICE = re.compile(rf"- \[(?P<mark>[ xX])\]\s+\{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+)")
CONDITIONAL_CHOICE = re.compile(
    r"- \[(?:(?P<mark>[ xX])|if (?P<condition>.+?))\]\s+"
    rf"\{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+)"
)
EXAMPLE = "- [ ] {a} 2 | Not a majority: two candidates could both have two."
CHOICES_MIN = 2
NUMBER = re.compile(
    r"(?P<digits>-?\d+(?:(?:,|\{,\})\d{3}(?!\d))*(?:\.\d+)?)"
    r"(?:(?: \u00d7 10\^| \\times 10\^\{)(?P<power>-?\d{1,4}))?"
)
CATCH_ALL = re.compile(
    r"\b(all|none|both|neither|any) of (the|these|those) "
    r"(above|below|others?|answers|choices|options)\b"
    r"|\ball of these\b",
    re.I,
)


ORDER_OPTIONS = frozenset({"shuffle", "pinned"})
SHUFFLE = {"true": True, "yes": True, "false": False, "no": False}
ORDER = Field(
    name="shuffle",
    label="Order of the choices",
    control="select",
    choices=(("", "shuffled"), ("false", "as written")),
)
PINNED = Field(name="pinned", label="Pinned", control="checkbox")
RIGHT_IF = Field(name="condition", label="Right if")
SHOWN_CHOICES = Field(
    name=SHOWN,
    label="Choices to show",
    placeholder="all",
    help="Each student gets this many of your true and false statements.",
)


def is_shuffled(options: Options) -> bool:
    return SHUFFLE.get(options.get("shuffle", "").lower(), True)


def rows(*columns: Field, can_pin: bool = False, has_conditions: bool = False) -> Rows:
    """The choices in an author's form. `columns` say what each is worth."""

    def write_line(_: int, row: Row) -> str:
        mark = f"if {row['condition']}" if has_conditions and row["condition"] else row["mark"]
        return f"- [{mark or ' '}] {{{row['id']}}} {row['text']}"

    text = Field(name="text", label="Choice", is_markdown=True)
    return Rows(
        label="Choices",
        noun="choice",
        help="Mark what is right."
        + " A condition under “Right if”, such as r + w > n, replaces the mark." * has_conditions
        + " A pinned choice keeps its place when shuffled." * can_pin,
        columns=(*columns, text, *[RIGHT_IF] * has_conditions, FEEDBACK, *[PINNED] * can_pin),
        initial=3,
        start=START,
        pattern=CONDITIONAL_CHOICE if has_conditions else CHOICE,
        line=write_line,
    )


def read(raw: Raw) -> Answers:
    """Choices with ids of their own, so that answers stay what they were when the order changes."""
    answers = Answers()
    for line, text in body_lines.split(raw, START, answers):
        found = CHOICE.fullmatch(text)
        if not found:
            answers.problems.append(
                Problem(
                    line=line,
                    what=f"The choice {text[:40]!r} cannot be read.",
                    expected="a mark, an id, words.",
                    example=EXAMPLE,
                    advice="Write a text for each choice, or remove the choice.",
                )
            )
            continue
        words, said = body_lines.feedback(found["text"])
        answers.items.append(
            Item(
                line=line,
                id=found["id"],
                text=words,
                html=raw.render(words, line),
                right=found["mark"] != " ",
                feedback=said,
                feedback_html=raw.render(said, line),
            )
        )
    answers.problems += body_lines.repeated(raw, [item.id for item in answers.items], EXAMPLE)
    answers.problems += too_few(raw, answers)
    answers.spec = {"choices": [{"id": item.id, "text": item.text} for item in answers.items]}
    answers.key = {"right": [item.id for item in answers.items if item.right]}
    return answers


def read_order(raw: Raw, answers: Answers) -> None:
    """The spec names pinned choices only if there are any, so other versions keep their hash."""
    ids, named = [one.id for one in answers.items], raw.options.get("pinned", "")
    pinned, shuffle = named.replace(",", " ").split(), raw.options.get("shuffle", "true")
    if shuffle.lower() not in SHUFFLE:
        what = f"`shuffle` is {shuffle[:40]!r}."
        answers.problems.append(
            Problem(line=raw.line, what=what, expected="true or false.", example=":shuffle: false")
        )
    if not set(pinned) <= set(ids):
        what, expected = f"`pinned` is {named[:40]!r}.", f"some of {', '.join(ids)}."
        answers.problems.append(
            Problem(line=raw.line, what=what, expected=expected, example=":pinned: d")
        )
    if fixed := [one for one in ids if one in pinned or not is_shuffled(raw.options)]:
        answers.spec["pinned"] = fixed


def too_few(raw: Raw, answers: Answers) -> Iterator[Problem]:
    if len(answers.items) < CHOICES_MIN and not answers.problems:
        what = f"The question has {len(answers.items)} choices."
        yield Problem(
            line=raw.line,
            what=what,
            expected=f"{CHOICES_MIN} to {body_lines.ITEMS_MAX}.",
            example=EXAMPLE,
            advice=f"Write at least {CHOICES_MIN} choices.",
        )


class Choices(QuestionType):
    """Each student gets the choices in another order, except for those that are pinned."""

    example = EXAMPLE
    ways_head = "Choice"
    control: ClassVar[str]  # radio, checkbox

    def ids(self, question: Question) -> list[str]:
        return [choice["id"] for choice in question.spec["choices"]]

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        pinned = question.spec.get("pinned", ())
        return {"order": shuffling.shuffled_except(self.ids(question), pinned, seed)}

    def check_variant(self, variant: Variant) -> None:
        texts = [" ".join(answer.text.split()) for answer in variant.answers]
        if twice := next((text for text in texts if texts.count(text) > 1), None):
            raise Coincidence(f"Two choices are both {twice[:40]!r}.")
        if not all(texts):
            raise FormulaError("A choice is empty.")
        right = sum(answer.is_right for answer in variant.answers)
        if texts and not 0 < right < (len(texts) if self.has_several_keys else 2):
            raise FormulaError(f"{right} of {len(texts)} choices are right.")

    def align_variant(self, question: Question, asked: Question) -> Question:
        """A student chose a value, so a corrected value is right under whichever id it had."""
        shown = {item.text: item.id for item in asked.items}
        texts = {item.id: item.text for item in asked.items}
        items: dict[str, Item] = {}
        for item in sorted(question.items, key=lambda item: item.right):
            if item.text in shown or (
                item.id in texts and has_same_numbers(item.text, texts[item.id])
            ):
                id = shown.get(item.text, item.id)
                items[id] = replace(item, id=id)
            elif item.right:
                raise Unreadable(
                    f"The right answer, {item.text[:40]!r}, was not among the choices."
                )
        key = {**question.key, "right": [id for id, item in items.items() if item.right]}
        return replace(question, items=tuple(items.values()), spec=asked.spec, key=key)

    def has_same_key(self, question: Question, asked: Question) -> bool:
        return set(question.key["right"]) == set(asked.key["right"])

    def describe_key(self, question: Question, dealt: Mapping[str, Any]) -> str:
        return "; ".join(sorted(rendering.words(one.html) for one in question.items if one.right))

    def name_choices(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, str]:
        """The form value of each choice. In a variant that is its position, because the id of
        the right choice can be the same in all variants.
        """
        order = shuffling.order_of(dealt, self.ids(question))
        is_masked = VARIANT in dealt and "order" in dealt
        return {id: str(n) if is_masked else id for n, id in enumerate(order, 1)}

    def marked(
        self,
        question: Question,
        fields: answer_fields.Fields,
        dealt: Mapping[str, Any] | None = None,
    ) -> list[str]:
        """The ids that came, each once, in the author's order: the same choices are the same
        answer.
        """
        names = self.name_choices(question, dealt or {})
        came = {
            answer_fields.known(one, list(names.values()), "A choice")
            for one in answer_fields.texts(fields, "choice")
        }
        return [one for one in self.ids(question) if names[one] in came]

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        """What was chosen is still there, and what is right now was there to be chosen."""
        compatibility.still_there(
            [answer] if isinstance(answer, str) else answer, self.ids(question)
        )
        compatibility.was_there(self.key_view(question, {})["right"], self.ids(asked))

    def shown(
        self, question: Question, dealt: Mapping[str, Any], marked: Collection[str]
    ) -> dict[str, Any]:
        html = rendering.html_of(question, question.spec["choices"])
        return {
            "choices": [
                {"id": id, "html": html[id], "marked": id in marked}
                | ({"alias": name} if VARIANT in dealt else {})
                for id, name in self.name_choices(question, dealt).items()
            ],
            "control": self.control,
            "blank": not marked,
        }

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        return {"right": list(question.key["right"])}

    def form_warnings(self, question: Question) -> Iterable[Problem]:
        for item in question.items:
            if CATCH_ALL.search(item.text) and item.id not in question.spec.get("pinned", ()):
                yield self.problem(
                    item.line,
                    f"The choice {item.text[:40]!r} is about the other choices, but not pinned.",
                    "one that is pinned, or that can be judged alone.",
                    "- [ ] {c} A majority, counted twice | Why.",
                    advice="Tick “Pinned” for a choice that is about the other choices.",
                )

    def answer_in_words(self, question: Question, answer: Any) -> str:
        html = rendering.named(question)
        return " + ".join(rendering.words(html[one]) for one in chosen(answer))

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        """Each choice. One seems to count wrongly where the doubted answer differs from the key."""
        if question.is_template:  # which choice is right can differ between students
            ticked = replace(given, answers=[chosen(answer) for answer in given.answers])
            return answer_statistics.by_mistake(ticked, rendering.named(question))
        right = self.key_view(question, {})["right"]
        suspects = set(right) ^ set(chosen(given.doubted)) if given.doubted is not None else set()
        return [
            Way(
                label=rendering.words(html),
                chose=[one in chosen(answer) for answer in given.answers],
                right=one in right,
                check=one in suspects,
            )
            for one, html in rendering.html_of(question, question.spec["choices"]).items()
        ]

    def with_truth(self, question: Question, truth: str) -> Question:
        """`truth`: a choice, or several with + between them."""
        ids, found = self.ids(question), [one.strip() for one in truth.split("+")]
        if not set(found) <= set(ids) or (self.control == "radio" and len(found) > 1):
            expected = "one of" if self.control == "radio" else "some of"
            raise Unreadable(
                f"{question.uid}: expected {expected} {', '.join(ids)}; got {truth[:40]!r}."
            )
        return replace(question, key={**question.key, "right": found})


def has_same_numbers(text: str, other: str) -> bool:
    """Whatever their separators and notation, which may have changed since one was stored."""
    ours, theirs = list_numbers(text), list_numbers(other)
    if re.sub("[{,}]", "", text) == re.sub("[{,}]", "", other):
        return True
    return len(ours) == len(theirs) and all(map(is_same_number, ours, theirs))


def list_numbers(text: str) -> list[Decimal]:
    return [
        Decimal(f"{re.sub('[{,}]', '', found['digits'])}e{found['power'] or 0}")
        for found in NUMBER.finditer(numbers.plain(text))
    ]


def is_same_number(first: Decimal, second: Decimal) -> bool:
    """Also if one is the other, rounded to two or more decimal places."""
    place = max(int(number.as_tuple().exponent) for number in (first, second))
    return first == second or (
        place < 0 and 2 * abs(first - second) <= Decimal(10) ** min(place, -2)
    )


def chosen(answer: Any) -> list[str]:
    """The ids that an answer names."""
    return answer if isinstance(answer, list) else [] if answer is None else [answer]
