"""A number is right when |x - a| <= max(atol, rtol * |a|); bands give a share, or say what went
wrong.

The tolerance belongs to values. A range, 75..300, is as wide as it is written.
"""

from collections.abc import Iterable, Mapping
from decimal import Context, Decimal, localcontext
from typing import Any

from lessons.content.problems import Problem
from lessons.questions import (
    answer_fields,
    body_lines,
    numbers,
    quantities,
    rendering,
    value_answers,
)
from lessons.questions.forms import TOLERANCES, Field, Form, Options, select
from lessons.questions.model import (
    Answers,
    Feedback,
    Item,
    Mark,
    Question,
    Raw,
    SimulatedStudent,
    Unreadable,
)
from lessons.questions.variants.errors import Coincidence, FormulaError
from lessons.questions.variants.notation import write_decimal
from lessons.questions.variants.precision import DECIMALS, DIGITS, UNROUNDED, settle_precision
from lessons.questions.variants.template import has_variants
from lessons.questions.variants.variant import Variant

# digits: those of the product of any two numbers that can be written, and of their sums
EXACT = Context(prec=500)
# for types of question from outside, as `with_point` is
MINUS = str.maketrans("\u2212", "-")


class Numeric(value_answers.Values):
    name = "numeric"
    title = "A number"
    skill = "calculation"
    example = "- [x] 150 | Two round trips of 75 ms."
    options = frozenset({"atol", "rtol", "unit", "convert"})
    length_max = value_answers.NUMBER_LENGTH_MAX
    control = "text"  # a phone's keypad for decimals has neither a minus nor letters
    shared_key = True
    takes_variables = True

    def parse(self, raw: Raw) -> Answers:
        answers = value_answers.read(raw, self.example)
        unit = raw.options.get("unit", "")
        bands = [self.band(item, unit, answers) for item in answers.items]
        tolerance = {name: self.tolerance(name, raw, answers) for name in ("atol", "rtol")}
        answers.spec = {"unit": unit}
        if (convert := raw.options.get("convert", "yes").lower()) == "no":
            answers.spec["convert"] = convert
        elif convert != "yes":
            what = f"`convert` is {convert[:40]!r}."
            answers.problems.append(self.problem(raw.line, what, "yes or no.", ":convert: no"))
        answers.key = tolerance | {"bands": bands}
        return answers

    def author_form(self, options: Options) -> Form:
        other_units = select("convert", "Answers in other units", [("no", "Refuse")], "Convert")
        return Form(
            about="Students type a number.",
            fields=(Field(name="unit", label="Unit"), other_units, *TOLERANCES),
            rows=value_answers.rows(
                "A formula such as {{ 2 * rate }}. Add common mistakes as wrong answers."
                if has_variants(self, options)
                else "A number, or a range such as 75..300. The first match counts.",
                further_mark="",
            ),
            variant_fields=(
                Field(name=DECIMALS, label="Decimal places", placeholder="as needed"),
                Field(name=DIGITS, label="Significant digits", placeholder="as needed"),
            ),
        )

    def finish_variant(self, variant: Variant) -> None:
        settle_precision(variant)

    def check_variant(self, variant: Variant) -> None:
        tolerance = {name: variant.options.get(name, "0") for name in ("atol", "rtol")}
        keys = []  # which come first
        for answer in variant.answers:
            try:
                found = ends(answer.text, variant.options.get("unit", ""))
            except numbers.Ambiguous as doubt:
                raise FormulaError(doubt.what) from doubt
            if found is None:
                raise FormulaError(
                    f"The answer {answer.text[:40]!r} is not a number. A formula goes between "
                    "{{ and }}."
                )
            if answer.is_right:
                keys.append({"from": str(found[0]), "to": str(found[1])})
            elif answer.mark == " " and any(
                all(holds(tolerance, key, end) for end in found) for key in keys
            ):
                raise Coincidence(f"The mistake {answer.text} would count as the right answer.")

    def has_same_key(self, question: Question, asked: Question) -> bool:
        """Another rounding that hardly moves the accepted answers is no other key."""
        for new, old in zip(question.key["bands"], asked.key["bands"], strict=True):
            moved = max(abs(Decimal(new[end]) - Decimal(old[end])) for end in ("from", "to"))
            now, before = (reach(own.key, Decimal(new["from"])) for own in (question, asked))
            if now and not before and UNROUNDED not in asked.source:
                return False  # the key was rounded, and the student was not told
            slack = now if now > 2 * before else before / 10
            if Decimal(new["share"]) and moved > (slack if new["from"] == new["to"] else 0):
                return False
        return True

    def accepts_key(self, question: Question, key: str) -> bool:
        found = ends(key, question.spec.get("unit", ""))
        bands = (band for band in question.key["bands"] if band["share"] == "1")
        return found is not None and any(holds(question.key, band, found[0]) for band in bands)

    def band(self, item: Item, unit: str, answers: Answers) -> dict[str, str]:
        try:
            found = ends(item.text, unit)
        except numbers.Ambiguous as doubt:
            answers.problems.append(self.problem(item.line, doubt.what, f"{doubt.ways}."))
            return {}
        if found is None:
            answers.problems.append(
                self.problem(
                    item.line,
                    f"{item.text[:40]!r} is not a number.",
                    "a number, or two as a range, 75..300.",
                )
            )
            return {}
        return {"from": str(found[0]), "to": str(found[1]), "share": value_answers.share_of(item)}

    def tolerance(self, name: str, raw: Raw, answers: Answers) -> str:
        value = body_lines.number(raw.options.get(name, "0"))
        if value is None or value < 0:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"`{name}` is {raw.options[name][:40]!r}.",
                    "a number, 0 or more.",
                    f":{name}: 0.05",
                    advice="A tolerance must be a number, 0 or more.",
                )
            )
        return str(value)

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> str | None:
        typed = answer_fields.line(fields, value_answers.VALUE_FIELD, self.length_max)
        unit, converts = question.spec.get("unit", ""), "convert" not in question.spec
        if not typed:
            return None
        prompt = rendering.words(question.prompt_html)
        return quantities.read_quantity(typed, unit, prompt=prompt, converts=converts)

    def describe_reading(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> str:
        return quantities.describe_reading(answer, question.spec.get("unit", ""))

    def match(self, question: Question, answer: str) -> tuple[Decimal, Item | None]:
        value = body_lines.number(answer)
        if value is None:
            raise Unreadable(numbers.EXAMPLES)
        unit = question.spec.get("unit", "")
        for band in question.key["bands"]:
            if holds(question.key, band, value):
                both = (Decimal(band["from"]), Decimal(band["to"]))
                item = next(
                    (item for item in question.items if ends(item.text, unit) == both), None
                )
                return Decimal(band["share"]), item
        return Decimal(0), None

    def list_mistakes(
        self, question: Question, dealt: Mapping[str, Any], answer: Any, mark: Mark
    ) -> list[Feedback]:
        """A mistake that the author has not foreseen is told on which side of the key it lies."""
        mistakes = super().list_mistakes(question, dealt, answer, mark)
        value = body_lines.number(answer)
        if value is None or any(mistake.html for mistake in mistakes):
            return mistakes
        keys = [band for band in question.key["bands"] if Decimal(band["share"]) == 1]
        sides = {"high" if value > Decimal(band["to"]) else "low" for band in keys}
        if len(sides) != 1:
            return mistakes
        html = f"<p>Your answer is too {sides.pop()}.</p>"
        return [Feedback(id=value_answers.VALUE_FIELD, right=False, html=html)]

    def right(self, question: Question) -> list[str]:
        return [
            worded(question.key, band)
            for band in question.key["bands"]
            if Decimal(band["share"]) == 1
        ]

    def form_warnings(self, question: Question) -> Iterable[Problem]:
        """Values that a lesson means with a decimal point and a reader may take for thousands."""
        for item in question.items:
            for end in item.text.split(".."):
                try:
                    numbers.read(end, question.spec.get("unit", ""))
                except numbers.Ambiguous as doubt:
                    what = f"{doubt.what} It is read as the second number."
                    yield self.problem(item.line, what, f"{doubt.ways}.", "- [x] 12500 | Why.")
                except Unreadable:
                    continue

    def normalized_answer(self, answer: Any) -> str:
        value = body_lines.number(answer)
        return str(answer) if value is None else numbers.shortest(value)

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str:
        bands, dice = question.key["bands"], student.dice
        right = next(band for band in bands if Decimal(band["share"]) == 1)
        foreseen = [band for band in bands if Decimal(band["share"]) < 1]
        if student.knows or (foreseen and dice.random() < value_answers.FORESEEN):
            band = right if student.knows else dice.choice(foreseen)
            return plain((Decimal(band["from"]) + Decimal(band["to"])) / 2)
        return plain(Decimal(right["to"]) * dice.choice((2, 3, 10)) + 1)


def with_point(text: str) -> str:
    """`1,5` is 1.5. What can be read in two ways or in none, such as `1,500`, stays as it is."""
    found = numbers.readings(text)
    return found[0] if len(found) == 1 else text


def ends(text: str, unit: str = "") -> tuple[Decimal, Decimal] | None:
    """Of a value, or of a range, to which both belong. None where it is neither. Raises
    numbers.Ambiguous.
    """
    low, dots, high = text.partition("..")
    first, last = (number(end.strip(), unit) for end in (low, high if dots else low))
    return None if first is None or last is None or first > last else (first, last)


def number(written: str, unit: str) -> Decimal | None:
    """As lessons write it, where 1.234 has a decimal point, else in any clear spelling."""
    if (value := body_lines.number(written)) is not None:
        return value
    try:
        return body_lines.number(numbers.read(written, unit))
    except numbers.Ambiguous:
        raise
    except Unreadable:
        return None


def reach(key: Mapping[str, Any], value: Decimal) -> Decimal:
    """How far from a value is near enough."""
    return max(Decimal(key["atol"]), Decimal(key["rtol"]) * abs(value))


def holds(key: Mapping[str, Any], band: Mapping[str, str], value: Decimal) -> bool:
    low, high = Decimal(band["from"]), Decimal(band["to"])
    with localcontext(EXACT):
        return abs(value - low) <= reach(key, low) if low == high else low <= value <= high


def worded(key: Mapping[str, Any], band: Mapping[str, str]) -> str:
    low, high = Decimal(band["from"]), Decimal(band["to"])
    if low != high:
        return f"{plain(low)} to {plain(high)}"
    with localcontext(EXACT):
        near = reach(key, low)
    return f"{plain(low)} \u00b1 {plain(near)}" if near else plain(low)


def plain(value: Decimal) -> str:
    """150 and 0.05, not 1.5E+2; what would be long stays short."""
    return write_decimal(value)


TYPE = Numeric()
