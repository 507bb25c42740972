"""A question on its way out to a bank: its texts as HTML, and its answers with their shares."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from html import escape
from typing import Any

from labs.markdown_parsers import warm_up
from lessons.content import diagrams, markdown, media
from lessons.questions import numbers, rendering, typed_text
from lessons.questions.model import Question
from lessons.questions.written import Written

# Both Moodle and Canvas typeset LaTeX between these signs.
MARKDOWN = markdown.reader(for_questions=True)
MARKDOWN.disable("smartquotes")
warm_up(MARKDOWN)
for rule in ("math_inline", "math_inline_double"):
    MARKDOWN.add_render_rule(
        rule, lambda _, tokens, at, *rest: rf"\({escape(tokens[at].content)}\)"
    )
MARKDOWN.add_render_rule(
    "math_block", lambda _, tokens, at, *rest: rf"<p>\[{escape(tokens[at].content)}\]</p>"
)
SHARE = Decimal("1e-7")


class NoEquivalent(ValueError):
    """The format has no such type of question."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """`text` and `feedback` are HTML, except the text of an answer that students type."""

    text: str
    share: Decimal
    feedback: str
    span: tuple[Decimal, Decimal] = (Decimal(0), Decimal(0))  # of a number: its ends

    @property
    def percent(self) -> str:
        return numbers.shortest(self.share.quantize(SHARE) * 100)


@dataclass(slots=True, kw_only=True)
class Outgoing:
    """`address` gives the address of a picture in the format, or "" if it has no pictures."""

    question: Question
    written: Written
    address: Callable[[str], str]
    read_picture: Callable[[str], bytes | None]
    problems: list[str] = field(default_factory=list)
    pictures: dict[str, bytes] = field(default_factory=dict)
    is_left_out: bool = False

    def note(self, change: str) -> None:
        if change not in self.problems:
            self.problems.append(change)

    def html(self, source: str) -> str:
        tokens = MARKDOWN.parse(source)
        for token in tokens:
            if diagrams.is_diagram(token):
                self.note("A diagram was replaced by its Mermaid source.")
            in_own_link = False
            for child in token.children or ():
                if child.type == "link_open":
                    scheme = str(child.attrGet("href")).partition(":")[0]
                    in_own_link = scheme not in markdown.SCHEMES
                if child.type in ("link_open", "link_close") and in_own_link:
                    self.note("A link within this site became plain text.")
                    child.hidden = True
                elif child.type == "image":
                    self.picture(child)
        return rendering.inline(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))

    def picture(self, image: Any) -> None:
        name = str(image.attrGet("src")).removeprefix("media:")
        address = self.address(name)
        if address and (data := self.read_picture(name)):
            self.pictures[name] = data
            image.attrSet("src", address)
        else:
            self.note(
                f"The picture {name} is missing, so it was replaced by its description."
                if address
                else "A picture was replaced by its description."
            )
            image.type, image.content = "text", f"({media.alt_of(image)})"

    def plain(self, source: str) -> str:
        """For places that hold no markup."""
        html = self.html(source)
        if "<" in html:
            self.note("The formatting of a match was removed.")
        return rendering.words(html)

    def prompt(self) -> str:
        """With a number's unit, which neither Moodle nor Canvas shows beside the field."""
        unit = self.question.spec.get("unit")
        if unit:
            self.note("Its unit is now part of the prompt.")
        return self.html(
            self.written.prompt
            + (f"\n\nAnswer in {typed_text.escape_words(unit)}." if unit else "")
        )

    @property
    def why(self) -> str:
        return self.html(self.question.why)

    def choices(self) -> list[Answer]:
        """With what each choice adds to the mark when it is ticked."""
        question, items = self.question, self.question.items
        right = sum(item.right for item in items)
        loss = -Decimal(1) / min(right, len(items) - right) if question.type == "multiple" else 0
        weights = question.key.get("weights", {})
        return [
            Answer(
                text=self.html(item.text),
                share=Decimal(weights.get(item.id, Decimal(1) / right if item.right else loss)),
                feedback=self.html(item.feedback),
            )
            for item in items
        ]

    @property
    def pinned(self) -> list[str]:
        """The ids of the choices that keep their place."""
        return list(self.question.spec.get("pinned", ()))

    @property
    def keeps_order(self) -> bool:
        return 0 < len(self.pinned) == len(self.question.items)

    def values(self) -> list[Answer]:
        key = self.question.key
        return [
            Answer(
                text=item.text,
                share=Decimal(rule["share"]),
                feedback=self.html(item.feedback),
                span=span_of(rule, key),
            )
            for item, rule in zip(
                self.question.items, key.get("bands") or key["accepted"], strict=True
            )
        ]

    def pairs(self) -> list[tuple[str, str, str]]:
        """The item as HTML, its match as plain text, and the feedback."""
        if len(set(self.question.key["weights"].values())) > 1:
            self.note("All pairs now have the same weight.")
        return [
            (self.html(row["text"]), self.plain(row["answer"]), self.html(row["feedback"]))
            for row in self.written.rows
        ]

    def steps(self) -> list[tuple[str, str]]:
        """An ordering as pairs: each step as HTML, with its position."""
        self.lose_feedback()
        return [(self.html(one.text), str(n)) for n, one in enumerate(self.question.items, 1)]

    def lose_feedback(self) -> None:
        if any(item.feedback for item in self.question.items):
            self.note("The feedback on single answers was left out.")

    def lose_rubric(self) -> None:
        if self.question.items:
            self.note("Its rubric was left out.")
        if self.question.spec.get("words") or self.question.spec.get("accept"):
            self.note("Its limit on words or file types was left out.")


@dataclass(frozen=True, slots=True, kw_only=True)
class OutgoingQuiz:
    title: str
    questions: Sequence[tuple[Outgoing, Any]]  # each with what its writer made of it
    picks: Mapping[str, int]  # how many questions are drawn from each pool


def span_of(rule: Any, key: Any) -> tuple[Decimal, Decimal]:
    low, high = Decimal(rule.get("from", 0)), Decimal(rule.get("to", 0))
    reach = max(Decimal(key.get("atol", 0)), Decimal(key.get("rtol", 0)) * abs(low))
    return (low - reach, high + reach) if low == high else (low, high)
