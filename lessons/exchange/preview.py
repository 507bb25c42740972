"""Describes a bank for the dialog in which an instructor checks its keys and names its columns."""

from typing import Any

import msgspec

from lessons.exchange import composing, outgoing
from lessons.exchange.entries import Bank, Entry
from lessons.exchange.informal import columns, keys
from lessons.questions import registry, rendering

SHOWN_MAX = 300  # characters of a text
NOTATION_HINT = "Some keys have more than one meaning. Set “Read keys as” to settle them at once."


def describe_bank(bank: Bank) -> dict[str, Any]:
    table = {
        "layout": msgspec.to_builtins(bank.layout),
        "needs_notation": bank.needs_notation,
        "samples": bank.samples,
        "roles": list(columns.ROLES.items()),
        "notations": list(keys.NOTATIONS.items()),
    }
    return {
        "format": bank.format,
        "remarks": bank.remarks + ([NOTATION_HINT] if bank.needs_notation else []),
        "questions": [describe_entry(entry) for entry in bank.entries],
        "guess": msgspec.to_builtins(bank.guess),
        "table": table if bank.samples or bank.needs_notation else None,
    }


def describe_entry(entry: Entry) -> dict[str, Any]:
    """A question that lacks only its key is `undecided`, and the dialog completes it."""
    chosen = msgspec.to_builtins(
        composing.Chosen(question=entry.written, category=entry.category, pick=entry.pick)
    )
    undecided = None
    if entry.doubt:
        choices = [summarise_text(row["text"]) for row in entry.written.rows]
        undecided = {"reason": entry.doubt, "choices": choices, "chosen": chosen}
    return {
        "title": registry.type_of(entry.written.type).title
        if entry.is_ready
        else entry.original_type,
        "prompt": entry.words[: None if entry.doubt else SHOWN_MAX] or entry.name,
        "category": entry.category,
        "line": entry.line,
        "problems": entry.problems,
        "key": describe_key(entry),
        "key_source": entry.key_source,
        "chosen": chosen if entry.is_ready else None,
        "undecided": undecided,
        "fingerprint": entry.fingerprint,
    }


def describe_key(entry: Entry) -> str:
    """Returns the key as plain text, or nothing if the question has none."""
    question = entry.written
    if not entry.is_ready:
        return ""
    if question.type in ("matching", "ordering"):
        rows = [row for row in question.rows if row["text"]]
        texts = [" → ".join(filter(None, (row["text"], row.get("answer")))) for row in rows]
    else:
        texts = [row["text"] for row in question.rows if row.get("mark") == "x"]
    if question.type == "numeric":
        tolerance, unit = question.options.get("atol"), question.options.get("unit")
        ending = " ".join(filter(None, [tolerance and f"± {tolerance}", unit]))
        texts = [f"{text} {ending}".strip() for text in texts]
    elif question.type != "short":
        texts = list(map(summarise_text, texts))
    return "; ".join(texts) or question.options.get("answer", "").capitalize()


def summarise_text(markdown: str) -> str:
    return rendering.summarise(outgoing.MARKDOWN.render(markdown[:SHOWN_MAX])) or "(picture)"
