"""Turns drafts into the entries of a bank."""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from lessons.exchange import translation, typed_keys
from lessons.exchange.entries import Bank, Entry, NotUnderstood
from lessons.exchange.informal import keys, marks
from lessons.exchange.informal.drafts import Choice, Draft, StatedKey
from lessons.exchange.informal.lines import Line, join_html
from lessons.exchange.translation import ALL, Answer

TYPED_WORDS_MAX = 4  # students cannot be expected to type a longer answer exactly
NUMBER = re.compile(r"[-+−]?\d*+[.,]?\d*+(?<=\d)")
LETTERS = re.compile(r"\(?[a-h][.)]?(?:(?:, ?| and | & )[a-h])*|\(?[a-h]\) .+", re.IGNORECASE)
PLACEHOLDER = re.compile(
    r"[-–—.…? ]+|tb[acd]|todo|n/a|(?:answers )?(?:will |may )?var(?:y|ies)\.?", re.IGNORECASE
)
AFTER_POINTS = re.compile(r"\.?$|\s*+[^\W\d](?![\d+-])")  # nothing, or a word such as "marks"
CELL_ERROR = re.compile(r"#(?:[A-Z/0]{3,8}[!?]|N/A)|Err:\d{3}")
WRITING_LINE = re.compile("_{3,}")  # on which a student answers
UNREAD_CHOICE = re.compile(r"(?:option|choice)[ _]?\w?:", re.IGNORECASE)
# As Respondus and the usual templates name them, in lower case and with letters only.
ESSAYS = {"e", "es", "ess", "essay", "longanswer", "openended", "paragraph"}
BLANKS = {"f", "s", "fb", "fib", "sa", "shortanswer", "fillintheblank", "fillinblank"}
SEVERAL = {"ma", "mr", "ms", "multipleanswer", "multipleresponse", "multiselect", "checkbox"}
STATEMENTS = {"tf", "truefalse", "trueorfalse", "boolean"}


def add_drafts(drafts: Sequence[Draft], bank: Bank, notation: str = "") -> None:
    """`notation` is one of `keys.NOTATIONS`, if the instructor has chosen it."""
    bank.require_room(len(drafts))
    for draft in drafts:
        draft.keys = [key for key in draft.keys if not WRITING_LINE.fullmatch(key.text)]
        if notation == "extra":
            add_keys_as_choices(draft)
    marks.take_inner_asterisks(drafts)
    convention = keys.find_convention(drafts, "text" if notation == "extra" else notation)
    for draft in drafts:
        category, kind = draft.settings.get("category", ""), draft.settings.get("type", "")
        with bank.entry(line=draft.line, category=category, kind=kind) as entry:
            fill_entry(entry, draft, convention)


def add_keys_as_choices(draft: Draft) -> None:
    if texts := {keys.normalise_text(choice.text) for choice in draft.choices if choice.text}:
        missing = [key for key in draft.keys if keys.normalise_text(key.text) not in texts]
        draft.choices[:0] = [Choice(lines=[Line(key.text)]) for key in missing]


def fill_entry(entry: Entry, draft: Draft, convention: keys.Convention) -> None:
    entry.name = draft.settings.get("title", "")
    entry.written.prompt = entry.from_html(join_html(draft.prompt))
    if draft.fault:
        raise NotUnderstood(draft.fault)
    translation.require_few(draft.choices)
    reasons = [keys.read_reason(key, draft.choices) for key in draft.keys]
    reasons += [choice.remark for choice in draft.choices]
    explanation = [*map(Line, filter(None, reasons)), *draft.explanation]
    translation.explain(entry, entry.from_html(join_html(explanation)))
    read_points(entry, draft.settings.get("points", ""))
    for note in (*draft.notes, *describe_cell_errors(draft)):
        entry.note(note)
    kind = re.sub("[^a-z]", "", entry.original_type.lower())
    texts = [choice.text for choice in draft.choices if choice.text]
    if kind in ESSAYS:
        add_essay(entry, " ".join([*texts, *(key.text for key in draft.keys)]))
    elif kind in BLANKS and texts and not draft.keys:
        translation.short(entry, [Answer(text=text, share=ALL) for text in texts])
    elif kind in ("mt", "matching"):
        sides = [[entry.from_plain(side) for side in text.partition("=")] for text in texts]
        translation.matching(entry, [(Answer(text=left), right) for left, _, right in sides])
    elif kind in ("ord", "ordering"):
        raise NotUnderstood("the right order of its steps cannot be read from this format.")
    elif texts:
        add_choices(entry, draft, convention, allows_several=kind in SEVERAL)
    elif kind in STATEMENTS or any(keys.split_truth(key.text)[0] is not None for key in draft.keys):
        add_statement(entry, draft)
    else:
        add_typed_answer(entry, draft)


def read_points(entry: Entry, written: str) -> None:
    if points := NUMBER.match(written):
        translation.points(entry, points[0])
    if written and not (points and AFTER_POINTS.match(written, points.end())):
        kept = entry.written.options["points"]
        entry.note(f"Its points “{written[:40]}” are not a number, so it is now worth {kept}.")


def describe_cell_errors(draft: Draft) -> Iterator[str]:
    parts: list[Line | Choice | StatedKey] = [
        *draft.prompt,
        *draft.choices,
        *draft.keys,
        *draft.explanation,
    ]
    for part in parts if draft.is_row else ():
        if CELL_ERROR.fullmatch(part.text):
            yield f"One of its cells has the spreadsheet's error “{part.text}”."


def add_statement(entry: Entry, draft: Draft) -> None:
    draft.choices = [Choice(lines=[Line(text)], label=text) for text in ("True", "False")]
    for index, key in enumerate(draft.keys):
        if (truth := keys.split_truth(key.text)[0]) is not None:
            draft.keys[index] = StatedKey(str(truth), key.source)
    add_choices(entry, draft, keys.find_convention([], "text"))


def add_choices(
    entry: Entry, draft: Draft, convention: keys.Convention, *, allows_several: bool = False
) -> None:
    try:
        places, entry.key_source = keys.decide_key(draft, convention)
    except keys.Undecided as undecided:
        places, entry.doubt = frozenset(), str(undecided)
        entry.bank.needs_notation |= isinstance(undecided, keys.UnclearNotation)
    if draft.is_row and convention.follows_headings and entry.key_source.endswith("from 1"):
        entry.bank.needs_notation = True
        entry.bank.remark(
            "Check the keys: they were counted from 1, like the headings of the choices, "
            "but they would also fit a table that counts from 0."
        )
    answers = [
        Answer(text=entry.from_html(join_html(choice.lines)), share=Decimal(place in places))
        for place, choice in enumerate(draft.choices)
        if choice.text
    ]
    translation.choose(entry, answers, allows_several=allows_several)


def add_typed_answer(entry: Entry, draft: Draft) -> None:
    if any(UNREAD_CHOICE.match(line.text) for line in draft.prompt[1:]):
        raise NotUnderstood("its choices were not recognised. Begin them with a), b) and so on.")
    texts = {keys.METADATA.sub("", key.text).strip(" \t_") for key in draft.keys} - {""}
    text = min(texts, default="")
    if PLACEHOLDER.fullmatch(text):
        entry.doubt = f"its key “{text[:40]}” looks like a placeholder"
    elif LETTERS.fullmatch(text):
        entry.doubt = f"its key is “{text[:40]}”, but no choices were found"
    elif len(texts) != 1:
        entry.doubt = "it has different answers" if texts else "it has no choices and no answer"
    if doubt := draft.doubt or entry.doubt:
        entry.doubt = doubt
        translation.become(entry, "essay")
        return
    entry.key_source = draft.keys[0].source
    key, tolerance = typed_keys.split_tolerance(text, entry.written.prompt)
    if tolerance or typed_keys.is_numeric(key, entry.written.prompt):
        add_number(entry, key, tolerance)
    elif (others := typed_keys.split_alternatives(text)) and all(map(can_be_typed, others)):
        entry.note(f"Each of these is accepted: {', '.join(f'“{one}”' for one in others)}.")
        translation.short(entry, [Answer(text=one, share=ALL) for one in (*others, text)])
    elif can_be_typed(text):
        translation.short(entry, [Answer(text=text, share=ALL)])
    else:
        entry.note("Its answer is too long to be typed exactly, so it became an essay.")
        add_essay(entry, text)


def can_be_typed(text: str) -> bool:
    return len(text.split()) <= TYPED_WORDS_MAX


def add_number(entry: Entry, key: str, tolerance: str) -> None:
    value = translation.read_key(entry, key)
    unit = entry.written.options.get("unit", "")
    size = typed_keys.read_tolerance(tolerance, value, unit) if tolerance else Decimal(0)
    if size is None:
        raise NotUnderstood(f"its tolerance “{tolerance[:40]}” cannot be read.")
    span = translation.around(value, size) if size else (value, value)
    translation.numeric(entry, [Answer(text=key, share=ALL, span=span)])


def add_essay(entry: Entry, model_answer: str) -> None:
    translation.essay(entry, words_min="", words_max="", guidance=entry.from_plain(model_answer))
