"""How an attempt stores “Which change caused this failure?”: whole, with its key and its case."""

from collections.abc import Mapping
from hashlib import blake2b
from typing import Any

import msgspec

from labs.exercises.changes.model import ChangeQuestion
from lessons.questions import registry
from lessons.questions.model import VARIANT

ID_PREFIX = "change_"  # of the questions that the site writes, before the exercise's slug
STORED = "which_change"


def list_type_names() -> list[str]:
    return [name for name, kind in registry.types().items() if kind.is_about_programs]


def deal_change(asked: ChangeQuestion, *, is_own: bool = False) -> dict[str, Any]:
    """The id comes only from what the student sees."""
    changes = [(change.line, change.code) for change in asked.changes]
    visible = msgspec.json.encode([asked.listing, changes, asked.story])
    variant = {"id": blake2b(visible, digest_size=8).hexdigest()}
    stored = msgspec.json.decode(msgspec.json.encode(asked))
    return {STORED: stored, "is_own": is_own, VARIANT: variant}


def read_change(dealt: Mapping[str, Any]) -> ChangeQuestion:
    return msgspec.convert(dealt[STORED], ChangeQuestion)
