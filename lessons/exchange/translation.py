"""Makes our questions of those that the formats have in common, and notes each difference."""

import re
from collections.abc import Sequence, Sized
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from lessons.exchange import typed_keys
from lessons.exchange.entries import BLOCKS, Entry, NotUnderstood
from lessons.pasting.html import visible
from lessons.questions import body_lines, choices, numbers, quantities, registry
from lessons.questions.forms import Row
from lessons.questions.variants import precision
from lessons.questions.variants.notation import write_decimal

ALL, NOTHING = Decimal(1), Decimal(0)
ROUNDING = Decimal("0.011")  # of shares, so that 33 % three times is all
GAP = r"\_\_\_\_\_"
LETTER = r"\(?[A-Fa-f]\)?"
LETTERS = rf"{LETTER}(?:(?:,? (?:and|&|n?or|but not) |, ?){LETTER})*"
OPTIONS = r"(?i:(?:answer|option|choice)s? )"
BY_POSITION = re.compile(
    rf"(?:(?i:both |only |either |neither )?{OPTIONS}?{LETTER}(?:, {LETTER})*,? "
    rf"(?:and|&|n?or|but not) {LETTERS}"
    r"|(?i:(?:all|any|none|everything)(?: of (?:them|these|the \w+)| the above| \w+s)?,? "
    rf"(?:except(?: for)?|but|apart from|other than)|(?:the )?same as|(?:all|none) of) "
    rf"{OPTIONS}?{LETTERS}"
    rf"|(?i:both |only )?{OPTIONS}{LETTER}, ?{LETTERS})"
    r"(?: only| above| are (?:correct|right|true))?\.?"
)
NUMERAL = r"\(?#?(?:[1-9]|I{1,3}|IV|VI?|i{1,3}|iv|vi?)\)?"
BY_NUMBER = re.compile(BY_POSITION.pattern.replace(LETTER, NUMERAL))
CASE_IGNORED = "Upper and lower case no longer matter."
ONLY_EXACT = "Only the listed answers are now accepted, and not longer or similar ones."
LISTED_BELOW = "Its choices are now listed below the sentence."


@dataclass(slots=True, kw_only=True)
class Answer:
    """`text` and `feedback` are Markdown, except the text of an answer that students type."""

    text: str = ""
    share: Decimal = NOTHING  # of the points
    feedback: str = ""
    span: tuple[Decimal, Decimal] | None = None  # of a number: its ends
    is_pinned: bool = False  # of a choice: it keeps its place

    @property
    def is_right(self) -> bool:
        return self.share >= ALL - ROUNDING / 10


def number(text: str) -> Decimal:
    """With a decimal point, or with a decimal comma where that is certain."""
    found = body_lines.number(text.strip())
    try:
        return Decimal(numbers.read(text)) if found is None else found
    except ValueError as error:
        raise NotUnderstood(f"{text.strip()[:40]!r} is not a number, or can be two.") from error


def read_key(entry: Entry, text: str) -> Decimal:
    """Reads a numeric key as a student's answer. The first unit becomes the question's."""
    if (exact := body_lines.number(text.strip())) is not None:
        return exact
    options = entry.written.options
    key = typed_keys.read_quantity(text.strip(), entry.written.prompt, options.get("unit", ""))
    if key is None:
        return number(text)
    if key.unit:
        options["unit"] = key.unit
    if re.search(r"(?<![\d.,])[1-9]\d{0,2}[.,](?!000)\d{3}(?![\d.,])", text):
        entry.note(f"Check its key “{text}”. {quantities.describe_reading(*key)}")
    return key.value


def around(value: Decimal, tolerance: Decimal) -> tuple[Decimal, Decimal]:
    return value - abs(tolerance), value + abs(tolerance)


def points(entry: Entry, written: str) -> None:
    if not written.strip():
        return
    given = number(written)
    kept = min(given, Decimal(registry.POINTS_MAX)) if given >= Decimal("0.01") else ALL
    kept = kept.quantize(Decimal("0.01"))
    if kept != given:
        entry.note(
            f"It was worth {numbers.shortest(given)} points, and now {numbers.shortest(kept)}."
        )
    entry.written.options["points"] = numbers.shortest(kept)


def explain(entry: Entry, general_feedback: str) -> None:
    entry.written.options["why"] = entry.flat(general_feedback)


def add_verdicts(entry: Entry, answers: Sequence[Answer], right: str, wrong: str) -> None:
    """Adds the feedback for any right and any wrong answer to that of each answer."""
    require_few(answers)
    for is_right, said in ((True, right), (False, wrong)):
        theirs = [one for one in answers if one.is_right == is_right]
        for one in theirs:
            one.feedback = f"{one.feedback}\n\n{said}".strip()
        if said and not theirs:
            entry.note(
                f"Its feedback for any {'right' if is_right else 'wrong'} answer was left out."
            )


def require_few(answers: Sized) -> None:
    """Readers also call this early, before work that grows with the number of answers."""
    if len(answers) > body_lines.ITEMS_MAX:
        raise NotUnderstood(
            f"it has {len(answers)} answers, and the limit is {body_lines.ITEMS_MAX}."
        )


def become(entry: Entry, kind: str, rows: Sequence[Row] = (), **options: str) -> None:
    require_few(rows)
    if any(
        "\n" in row.get(name, "") and not BLOCKS.search(row[name])
        for row in rows
        for name in ("text", "answer")
    ):
        entry.note("An answer of several lines became one line.")
    entry.written.options |= {"type": kind, **options}
    entry.written.rows = [{name: entry.flat(text) for name, text in row.items()} for row in rows]


def choice_rows(entry: Entry, answers: Sequence[Answer], right: Sequence[bool]) -> list[Row]:
    if any(is_right and not one.text for one, is_right in zip(answers, right, strict=True)):
        raise NotUnderstood("a right choice has no text.")
    if not all(one.text for one in answers):
        entry.note("A choice without text was left out.")
    keys = {one.text for one, is_right in zip(answers, right, strict=True) if is_right}
    if any(one.text in keys for one, is_right in zip(answers, right, strict=True) if not is_right):
        entry.note("A right choice and a wrong choice have the same text.")
    labelled = add_letters(entry, answers)
    pinned = pin(entry, [one for one in answers if one.text])
    kept = [(one, is_right) for one, is_right in zip(labelled, right, strict=True) if one.text]
    if all(pinned):
        entry.written.options["shuffle"], pinned = "false", [False] * len(kept)
    return [
        {"mark": "x" * is_right, "text": one.text, "feedback": one.feedback}
        | ({"pinned": "x"} if is_pinned else {})
        for (one, is_right), is_pinned in zip(kept, pinned, strict=True)
    ]


def add_letters(entry: Entry, answers: Sequence[Answer]) -> Sequence[Answer]:
    """For a choice such as "A and C". Its letters may also name what the other choices are about,
    as in "Only A" or "Server A".
    """
    naming = " ".join(one.text for one in answers if BY_POSITION.fullmatch(one.text))
    others = [one.text for one in answers if one.text and not BY_POSITION.fullmatch(one.text)]
    named = re.findall(r"\b[A-Fa-f]\b", naming)
    has_own = re.compile(rf"^{LETTER}(?:\\?[.)] | only$)|(?<!\S){LETTER}$")
    if not named or not others or sum(bool(has_own.search(text)) for text in others) > 1:
        return answers
    entry.note("A choice names others by their letters, so each choice now begins with its letter.")
    first = ord("A" if named[0].isupper() else "a")
    return [
        replace(one, text=one.text and f"{chr(first + place)}) {one.text}")
        for place, one in enumerate(answers)
    ]


def pin(entry: Entry, answers: Sequence[Answer]) -> list[bool]:
    """Which choices keep their place: those that the file pins, and those that need it."""
    given = [one.is_pinned for one in answers]
    about_others = [bool(choices.CATCH_ALL.search(one.text)) for one in answers]
    by_letter = any(BY_POSITION.fullmatch(one.text) for one in answers)
    by_number = names_choices_by_number(answers)
    if by_number:
        entry.note("A choice seems to name others by their numbers, but choices have none here.")
    if all(given):
        return given
    if (
        by_letter or by_number or about_others != sorted(about_others)
    ):  # such a choice is not at the end
        entry.note("A choice refers to other choices, so they now keep their order.")
        return [True] * len(answers)
    pinned = [
        is_pinned or needs_it for is_pinned, needs_it in zip(given, about_others, strict=True)
    ]
    if pinned != given:
        entry.note("A choice refers to the choices above it, so it is now pinned to its place.")
    return pinned


def names_choices_by_number(answers: Sequence[Answer]) -> bool:
    """The numbers may also be the answer itself, or those of statements in the question."""
    naming = [one.text for one in answers if BY_NUMBER.fullmatch(one.text)]
    others = [one.text for one in answers if one.text not in naming]
    highest = max(map(int, re.findall(r"\d", " ".join(naming))), default=0)
    label = re.compile(rf"(?i:only )?{NUMERAL}(?:$| only|\\?[.)] )")
    is_labelled = any(map(label.match, others))
    return bool(naming) and len(others) > 1 and highest <= len(answers) and not is_labelled


def single(entry: Entry, answers: Sequence[Answer]) -> None:
    right = [one.is_right for one in answers]
    if any(one.share > 0 and not one.is_right for one in answers):
        entry.note("A choice that gave part of the points now gives none.")
    if any(one.share < 0 for one in answers):
        entry.note("Wrong choices no longer cost points.")
    if sum(right) > 1:
        entry.note("Several choices gave all points. Students now have to tick all of them.")
    become(entry, "multiple" if sum(right) > 1 else "single", choice_rows(entry, answers, right))


def multiple(entry: Entry, given: Sequence[Answer], *, all_or_nothing: bool = False) -> None:
    """Each choice keeps its weight, unless the weights are those of our usual rule."""
    rows = choice_rows(entry, given, [one.share > 0 for one in given])
    shares = [one.share for one in given if one.text]
    right = [share for share in shares if share > 0]
    total = sum(right, NOTHING)
    if not right:  # the instructor picks the key
        become(entry, "multiple", rows)
        return
    if len(right) == len(shares):
        raise NotUnderstood("it needs at least one right choice and one wrong choice.")
    if all_or_nothing:
        become(entry, "multiple", rows, rule="all_or_nothing")
        return
    if abs(total - ALL) > ROUNDING:
        entry.note(f"The right choices added up to {total:.0%} and were scaled to 100%.")
    weights = [
        (share / total if share > 0 else share).quantize(Decimal("1e-4")) for share in shares
    ]
    gain, loss = ALL / len(right), -ALL / min(len(right), len(shares) - len(right))
    if all(abs(one - (gain if one > 0 else loss)) < ROUNDING for one in weights):
        become(entry, "multiple", rows)
        return
    weights[weights.index(max(weights))] += ALL - sum(one for one in weights if one > 0)
    for row, weight in zip(rows, weights, strict=True):
        row["weight"] = numbers.shortest(weight)
    become(entry, "multiple", rows, rule="weights")


def choose(entry: Entry, answers: Sequence[Answer], *, allows_several: bool = False) -> None:
    """Finds the type for choices that are simply right or wrong."""
    right = [answer.is_right for answer in answers]
    by_text = {answer.text.lower(): answer for answer in answers}
    if sorted(right) == [False, True] and by_text.keys() == {"true", "false"}:
        true_or_false(entry, by_text["true"], by_text["false"])
    else:
        kind = "multiple" if allows_several or sum(right) > 1 else "single"
        become(entry, kind, choice_rows(entry, answers, right))


def true_or_false(entry: Entry, true: Answer, false: Answer) -> None:
    if true.is_right == false.is_right:
        raise NotUnderstood("it does not say whether the statement is true.")
    if (false if true.is_right else true).share:
        entry.note("The wrong answer now neither gives nor costs points.")
    feedback = {"if-true": entry.flat(true.feedback), "if-false": entry.flat(false.feedback)}
    become(entry, "truefalse", [], answer="true" if true.is_right else "false", **feedback)


def value_row(entry: Entry, answer: Answer, text: str) -> Row:
    percent = 100 if answer.is_right else round(max(answer.share, NOTHING) * 100)
    if abs(min(answer.share, ALL) * 100 - percent) > Decimal("0.1"):
        entry.note(f"An answer that gave {answer.share:.1%} of the points now gives {percent}%.")
    mark = {100: "x", 0: ""}.get(percent, f"{percent}%")
    return {"mark": mark, "text": text, "feedback": answer.feedback}


def without_catch_all(entry: Entry, answers: Sequence[Answer]) -> list[Answer]:
    """Moodle's answer `*` stands for every other answer."""
    if any(one.text == "*" and (one.share or one.feedback) for one in answers):
        entry.note("The feedback and points for any other answer were left out.")
    return [one for one in answers if one.text != "*"]


def are_measures(keys: Sequence[str]) -> bool:
    """Whether the first is a number with a unit, and all the others can be converted into it."""
    unit = typed_keys.find_unit(keys[0]) if keys else ""
    return typed_keys.is_measure(unit) and all(
        typed_keys.read_quantity(key, unit=unit) for key in keys
    )


def short(entry: Entry, answers: Sequence[Answer], *, wildcards: bool = False) -> None:
    require_few(answers)
    if are_measures([one.text for one in answers]):
        entry.note("Its answer has a unit, so students may now write it in any usual way.")
        by_value: dict[Decimal, Answer] = {}
        for one in answers:
            by_value.setdefault(read_key(entry, one.text), one)
        numeric(entry, [replace(one, span=(at, at)) for at, one in by_value.items()])
        return
    rows: dict[str, Row] = {}
    for one in without_catch_all(entry, answers) if wildcards else answers:
        text = one.text
        if wildcards and re.search(r"(?<!\\)\*", text):
            entry.note(f"The wildcard in {text[:40]!r} was removed, so only the rest is accepted.")
            text = re.sub(r"(?<!\\)\*", " ", text)
        text = " ".join(visible(text.replace("\\*", "*") if wildcards else text).split())
        row = value_row(entry, one, text)
        first = rows.setdefault(text.casefold(), row)
        if (first["mark"], first["feedback"]) != (row["mark"], row["feedback"]):
            entry.note(f"{text[:40]!r} was listed twice, and only the first entry was kept.")
    become(entry, "short", [row for text, row in rows.items() if text])


def numeric(entry: Entry, given: Sequence[Answer]) -> None:
    """A tolerance that all answers share becomes the question's. Others become ranges."""
    spans = [(one, *one.span) for one in without_catch_all(entry, given) if one.span]
    widths = {high - low for _, low, high in spans}
    is_shared = len(widths) == 1 and not any(".." in one.text for one in given)
    tolerance = widths.pop() / 2 if is_shared else NOTHING
    rounding = find_rounding(spans, tolerance) if is_shared else None
    rows = []
    for one, low, high in spans:
        if low > high:
            raise NotUnderstood("a range ends before it begins.")
        ends = [(low + high) / 2] if is_shared or low == high else [low, high]
        if rounding:
            ends = [Decimal(write_decimal(rounding.apply(Fraction(end)))) for end in ends]
        rows.append(value_row(entry, one, "..".join(map(spelled, ends))))
    if rounding and not tolerance:
        tolerance = Decimal(write_decimal(rounding.find_margin(Fraction(spans[0][1]))))
        entry.written.prompt += f"\n\n{rounding.describe()}"
        entry.note(f"Its key was rounded, and students are told: “{rounding.describe()}”")
    become(entry, "numeric", rows, atol=spelled(tolerance) if tolerance else "")


def find_rounding(
    spans: Sequence[tuple[Answer, Decimal, Decimal]], tolerance: Decimal
) -> precision.Rounding | None:
    """A key that is a fraction, or that a spreadsheet has computed, is rounded as with variants."""
    for one, low, high in spans[:1]:
        key = (low + high) / 2
        is_long = len(key.normalize().as_tuple().digits) > precision.CALCULATOR_DIGITS
        if typed_keys.RATIO.search(one.text) or (is_long and key.adjusted() < 6 and not tolerance):
            return precision.choose_rounding(Fraction(key), Fraction(tolerance))
    return None


def spelled(value: Decimal) -> str:
    return numbers.certain(write_decimal(value))


def matching(entry: Entry, pairs: Sequence[tuple[Answer, str]]) -> None:
    """A pair whose item has no text is a distractor."""
    if any(item.text and not match for item, match in pairs):
        raise NotUnderstood("an item has no match.")
    if len({item.text for item, _ in pairs if item.text}) < sum(
        bool(item.text) for item, _ in pairs
    ):
        entry.note("An item appears more than once, each time with a match of its own.")
    rows = [
        {"text": item.text, "answer": match, "feedback": item.feedback}
        for item, match in pairs
        if match
    ]
    entry.bank.remark("Matching questions now give points only for what is right beyond chance.")
    become(entry, "matching", rows)


def ordering(entry: Entry, steps: Sequence[Answer]) -> None:
    entry.note("A partly right order now earns points for the pairs of steps that are in order.")
    become(entry, "ordering", [{"text": one.text, "feedback": one.feedback} for one in steps])


def essay(entry: Entry, *, words_min: str, words_max: str, guidance: str) -> None:
    if words_min.strip("0"):
        entry.note("Its minimum number of words was left out.")
    become(entry, "essay", rubric(entry, guidance), words=words_max.lstrip("0"))


def file_upload(entry: Entry, accepted: Sequence[str], files: str, guidance: str = "") -> None:
    """`accepted` are extensions with their dot, or names for groups of them."""
    if not all(re.fullmatch(r"\.\w+", one) for one in accepted):
        entry.note("It now accepts files of any type.")
        accepted = []
    if files not in ("", "1"):
        entry.note("Students can now submit one file.")
    extensions = ", ".join(one[1:] for one in accepted)
    become(entry, "fileupload", rubric(entry, guidance), accept=extensions)


def rubric(entry: Entry, guidance: str) -> list[Row]:
    if not guidance:
        return []
    entry.note("The information for graders is now its rubric, which students see with the key.")
    return [{"points": entry.written.options["points"], "text": "The answer", "feedback": guidance}]
