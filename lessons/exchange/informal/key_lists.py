"""The list of answers that follows a list of questions."""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence

from lessons.exchange.informal.drafts import Draft, StatedKey
from lessons.exchange.informal.labels import KEY_PAIR, ONLY_KEYS, Label, read_label

HEADING = re.compile(
    r"\W{0,4}(?:[\w:–-]{1,20} ){0,4}?(?:answers|answer (?:keys?|section|sheet)|keys?|solutions"
    r"|lösungen|antworten|réponses|corrigé|respuestas|soluciones|gabarito)"
    r"(?: (?:to|for|and|with|&|[-–—]) [^.?]{1,50}| \([^()]{1,40}\))?\W{0,3}",
    re.IGNORECASE,
)
TABLE_ROW = re.compile(r"\|\s*+Q?(\d{1,4})\s*+\|([^|]++)\|")
type Pair = tuple[str, str]  # a question's number and its key


def read_bare_pairs(label: Label) -> list[Pair]:
    """Reads a line that has nothing but keys, such as "1. B 2. C"."""
    text = label.rest.text if label.kind == "key" else label.line.text
    pairs = KEY_PAIR.findall(text) if ONLY_KEYS.fullmatch(text) else []
    return [(str(int(number)), key) for number, key in pairs]


def read_pairs(label: Label) -> list[Pair]:
    if pairs := read_bare_pairs(label):
        return pairs
    if label.kind in ("number", "question"):
        inner = read_label(label.rest)
        return [(label.value, (inner if inner.kind == "key" else label).rest.text)]
    row = TABLE_ROW.match(label.line.text)
    return [(row[1], row[2].strip())] if row else []


def assign_keys(pairs: Sequence[Pair], drafts: Sequence[Draft]) -> None:
    """Numbers may start again in each part, if those of the keys do so in the same way."""
    numbers = [draft.number or str(place) for place, draft in enumerate(drafts, 1)]
    is_parallel = numbers == [number for number, _ in pairs]
    counts, by_number = Counter(numbers), defaultdict(list)
    for number, key in pairs:
        by_number[number].append(key)
    for index, (number, draft) in enumerate(zip(numbers, drafts, strict=True)):
        keys = [pairs[index][1]] if is_parallel else by_number[number]
        if is_parallel or (draft.number and counts[number] == 1):
            draft.keys += [StatedKey(key, "the list of answers") for key in keys if key]
        elif keys and not draft.keys:
            draft.doubt = f"answer {number} in the list of answers could belong to another question"
