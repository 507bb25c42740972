"""Decides which choices are right, and never guesses.

A stated key can be read as letters, as numbers or as a choice's text. If those readings differ,
the one that the file's other keys use counts. All keys and marks of a question must then agree.
A number names a choice only if the file shows that it is a position, and where counting starts.
A short table may show that only by headings such as "Choice 1", which the preview then says.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from lessons.exchange.informal.drafts import Choice, Draft, StatedKey
from lessons.questions.body_lines import ITEMS_MAX

NOTATIONS = {
    "letters": "Letters",
    "from-1": "Numbers from 1",
    "from-0": "Numbers from 0",
    "text": "The answer's text",
    "extra": "The right answer, beside wrong choices",
}
COUNTINGS = frozenset(["from-0", "from-1"])
TRUTHS = dict.fromkeys(("true", "t", "wahr", "vrai", "verdadero"), True)
TRUTHS |= dict.fromkeys(("false", "f", "falsch", "faux", "falso"), False)
FILLER = re.compile(r"\b(?:option|choice|answer|opt)s?[ _]?|\b(?:and|und|et)\b", re.IGNORECASE)
WITH_TEXT = re.compile(
    r"(?:option )?\(?([a-z]|\d\d?)(\)|[.:](?!\d)| [-–—] | (?=\()| )\s*+(.+)", re.I | re.DOTALL
)
FURTHER_LABEL = re.compile(
    r"(?:^|[,;&/]|\b(?:and|or)) ?\(?[a-h](?:[.)]|$)|\s\(?[a-h][.)]\s", re.IGNORECASE
)
RESERVATION = re.compile(r"^is (?:wrong|incorrect|not)\b|\b(?:also|accept|maybe) \(?[A-H]\b")
SENTENCE_END = re.compile(r"\.\s| [-–—] | \(|,? because ")
NUMBERS_MIN = 5  # among so many keys that count from 1, one usually names a last choice
QUANTITY = re.compile(
    r"\W{0,2}\d|(?:zero|one|two|three|four|five|six|seven|eight|nine|ten)\b", re.IGNORECASE
)
STATED_START = re.compile(r"\(([01]) ?(?:[-–]|to) ?(?:\d|based)\)")  # as in "Answer (1-4)"
METADATA = re.compile(r"\s(?:PTS|DIF|REF|OBJ|TOP|Diff):.*", re.DOTALL)
type Places = frozenset[int]  # of choices, from 0


class Undecided(ValueError):
    """Says why the instructor has to pick the key."""


class UnclearNotation(Undecided):
    """The instructor can settle all such keys at once, by choosing one of NOTATIONS."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Convention:
    """The way in which one file writes its keys."""

    notations: frozenset[str]
    is_chosen: bool = False  # by the instructor, or by the heading of the keys
    countings: frozenset[str] = COUNTINGS  # those that the file leaves possible
    has_zero: bool = False
    follows_headings: bool = False  # it has too few keys to confirm or contradict "Choice 1"
    has_positions: bool = False  # some key is a number that cannot be the answer itself
    may_lack_answers: bool = False  # most of its keys are not among the choices


def find_convention(drafts: Sequence[Draft], chosen: str) -> Convention:
    if chosen:
        return Convention(notations=frozenset([chosen]), is_chosen=True)
    notations, countings, sources = set[str](), set[str](), set[str]()
    has_positions, total, unmatched = False, 0, 0
    for draft in (draft for draft in drafts if len(draft.choices) <= ITEMS_MAX):
        for key in draft.keys if any(choice.text for choice in draft.choices) else ():
            readings = set(list_readings(key, draft.choices))
            sources.add(key.source)
            total += 1
            unmatched += draft.is_row and not readings and len(key.text) > 1
            if readings and readings <= COUNTINGS:
                notations |= COUNTINGS
                countings |= readings if len(readings) == 1 else set()
            elif len(readings) == 1:
                notations |= readings
            if readings and "text" not in readings and QUANTITY.match(key.text):
                has_positions |= not has_quantities(draft)
    headings = " ".join(sources).lower()
    possible = narrow_countings(countings, headings)
    if len(possible) == 1 and (STATED_START.search(headings) or "index" in headings):
        return Convention(notations=possible, is_chosen=True)
    return Convention(
        notations=frozenset(notations),
        countings=possible,
        has_zero="from-0" in countings,
        follows_headings=total < NUMBERS_MIN and not countings and "index" not in headings,
        has_positions=has_positions,
        may_lack_answers=2 * unmatched > total,
    )


def narrow_countings(needed: set[str], headings: str) -> frozenset[str]:
    """`needed` has the countings without which some key would name no choice."""
    stated = {f"from-{start}" for start in STATED_START.findall(headings)}
    if needed == {"from-0"} and not stated and "index" not in headings:
        return COUNTINGS  # 0 may stand for "no key yet"
    return frozenset(needed | stated) or COUNTINGS


def has_quantities(draft: Draft) -> bool:
    return any(QUANTITY.match(choice.text) for choice in draft.choices)


def decide_key(draft: Draft, convention: Convention) -> tuple[Places, str]:
    """Returns the right choices, and how they were found. Raises Undecided."""
    if draft.doubt:
        raise Undecided(draft.doubt)
    evidence = [read_key(key, draft, convention) for key in draft.keys if key.text]
    for mark in sorted({mark for choice in draft.choices for mark in choice.marks}, reverse=True):
        places = frozenset(n for n, choice in enumerate(draft.choices) if mark in choice.marks)
        if len(places) < sum(bool(choice.text) for choice in draft.choices):
            evidence.append((places, mark))
    if not evidence:
        raise Undecided("the file does not say which choice is right")
    places, source = evidence[0]
    if other := next((name for found, name in evidence if found != places), ""):
        who = "its keys" if other == source else f"{source} and {other}"
        raise Undecided(f"{who} point to different choices")
    if not all(draft.choices[place].text for place in places):
        raise Undecided("its key names an empty choice")
    if any(draft.choices[place].is_rejected for place in places):
        raise Undecided("its key names a choice that is struck out or marked as wrong")
    require_clear_formatting(draft.choices, places, source)
    return places, source


def require_clear_formatting(choices: Sequence[Choice], places: Places, source: str) -> None:
    lines = [choice.lines[0] for choice in choices]
    colours = {look.colour for line in lines for look in line.looks if look.colour}
    if source == "highlighting" and len(places) > 1 and len(colours) > 1:
        raise Undecided("its choices are highlighted in different colours")
    others = (line for place, line in enumerate(lines) if place not in places)
    if source == "bold text" and any(line.measure_share("strong") > 0.5 for line in others):
        raise Undecided("one of its choices is only partly bold")


def read_key(key: StatedKey, draft: Draft, convention: Convention) -> tuple[Places, str]:
    readings = list_readings(key, draft.choices)
    usual = {name: places for name, places in readings.items() if name in convention.notations}
    if convention.notations == {"from-0"} and draft.choices[0].label == "0":
        usual = match_labels(key.text, draft.choices)
    if not convention.is_chosen:
        readings = narrow_readings(usual or readings, key, draft, convention)
    elif usual or QUANTITY.match(key.text) or not convention.notations & COUNTINGS:
        readings = usual
    else:  # a chosen counting says nothing about a key such as "True"
        readings = {name: places for name, places in readings.items() if name not in COUNTINGS}
    if not readings:
        raise Undecided(f"{quote_key(key)} does not clearly name a choice")
    if len(set(readings.values())) > 1:
        raise UnclearNotation(
            f"{quote_key(key)} is the text of one choice and the label of another"
        )
    notation, places = readings.popitem()
    counting = f", counting from {notation[-1]}" if notation.startswith("from") else ""
    return places, key.source + counting


def narrow_readings(
    readings: dict[str, Places], key: StatedKey, draft: Draft, convention: Convention
) -> dict[str, Places]:
    """Drops the counting that the file rules out. Raises UnclearNotation."""
    is_label = draft.choices[0].label.isdecimal() and (
        not draft.is_row or bool(FILLER.match(key.text))
    )
    countings = {"from-1"} if is_label and not convention.has_zero else set(convention.countings)
    if "text" not in readings:
        if convention.follows_headings and draft.choices[0].label == "1":
            countings = {"from-1"}
        may_be_answer = "text" in convention.notations or not (is_label or convention.has_positions)
        if convention.may_lack_answers or (
            readings and may_be_answer and QUANTITY.match(key.text) and has_quantities(draft)
        ):
            raise UnclearNotation(
                f"{quote_key(key)} may be the answer itself, which is not among its choices"
            )
        if readings.keys() & COUNTINGS and countings == COUNTINGS:
            raise UnclearNotation(f"{quote_key(key)} may count the choices from 0 or from 1")
    return {name: places for name, places in readings.items() if name not in COUNTINGS - countings}


def quote_key(key: StatedKey) -> str:
    return f"its key “{key.text[:40]}”"


def list_readings(key: StatedKey, choices: Sequence[Choice]) -> dict[str, Places]:
    """Returns the choices that the key names in each notation in which it makes sense."""
    text = METADATA.sub("", key.text).strip(" \t✓✔✅\ufe0f")
    readings = match_labels(text, choices)
    if places := match_text(text, choices) or (not readings and match_texts(text, choices)):
        is_word = len(text) > 1 and not re.fullmatch(r"[A-Z]+|[\d\W]+", text)
        return ({} if is_word else readings) | {"text": places}
    if text[1:] and text.isalpha() and any(text in choice.text.split() for choice in choices):
        return {}  # "AC" may be short for "AC power"
    if readings or not (match := WITH_TEXT.fullmatch(text)):
        return readings
    readings = match_labels(match[1], choices)
    if named := match_text(match[3], choices) or match_text(match[3].strip("()"), choices):
        return {"text": named} if named in readings.values() else {}
    is_remark = match[2] != " " or match[3].startswith("(")
    if not is_remark or FURTHER_LABEL.search(match[3]) or RESERVATION.search(match[3]):
        return {}
    named = match_text(SENTENCE_END.split(match[3], maxsplit=1)[0], choices)
    return {} if named and named not in readings.values() else readings


def split_truth(text: str) -> tuple[bool | None, str]:
    """Reads a key such as "False. It may be slow.", and returns its reason too."""
    text = METADATA.sub("", text).strip()
    word = SENTENCE_END.split(text, maxsplit=1)[0]
    reason = text[len(word) :].lstrip(" .,-–—")
    if len(word) == 1 and reason:  # as in "F. Schneider"
        return None, ""
    truth = TRUTHS.get(word.strip(" .").lower())
    return truth, "" if truth is None else reason


def read_reason(key: StatedKey, choices: Sequence[Choice]) -> str:
    """Returns the explanation that follows a key in its line."""
    if not choices:
        return split_truth(key.text)[1]
    match = WITH_TEXT.fullmatch(METADATA.sub("", key.text))
    if not match or not match[3].endswith(".") or match_labels(key.text, choices):
        return ""
    return "" if "text" in list_readings(key, choices) else match[3].lstrip(". ")


def match_labels(text: str, choices: Sequence[Choice]) -> dict[str, Places]:
    words = re.findall(r"[^\s,;&|+()\[\]'\"]+", FILLER.sub(" ", text).lower())
    words = [word.removesuffix(".0").rstrip(".") for word in words if word != "."]
    if len(words) == 1 and words[0].isalpha() and list(words[0]) == sorted(set(words[0])):
        words = list(words[0])  # as in "ACD"
    own, places = [choice.label for choice in choices], range(len(choices))
    is_numbered = all(map(str.isdecimal, own)) and "0" not in own
    labels = {
        "letters": own if all(map(str.isalpha, own)) else [chr(ord("a") + n) for n in places],
        "from-1": own if is_numbered else [str(n + 1) for n in places],
        "from-0": [str(n) for n in places],
    }
    if "0" in own:
        labels["letters"] = labels.pop("from-0") if words and words[0].isdecimal() else []
        del labels["from-1"]
    return {
        notation: frozenset(map(names.index, words))
        for notation, names in labels.items()
        if words and all(names.count(word) == 1 for word in words)
    }


def match_text(text: str, choices: Sequence[Choice]) -> Places:
    """Returns the single choice that has this text, or none."""
    places = [n for n, choice in enumerate(choices) if choice.text == text]
    wanted = normalise_text(text)
    places = places or [
        n for n, choice in enumerate(choices) if normalise_text(choice.text) == wanted
    ]
    return frozenset(places if text and len(places) == 1 else ())


def match_texts(text: str, choices: Sequence[Choice]) -> Places:
    for separator in ("\n", "|", ";", ",", " and "):
        parts = text.strip("[]").split(separator, len(choices))
        places = [match_text(part.strip(" '\""), choices) for part in parts]
        if all(places):
            return frozenset[int]().union(*places)
    return frozenset()


def normalise_text(text: str) -> str:
    words = " ".join(text.casefold().split()).rstrip(".").replace(", ", ",")
    return str(TRUTHS.get(words, words))
