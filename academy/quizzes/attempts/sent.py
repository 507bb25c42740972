"""An answer on its way from a page to its attempt."""

import uuid
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from academy.quizzes.models import AttemptItem


@dataclass(frozen=True, slots=True, kw_only=True)
class Sent:
    """An answer as it arrived: plain data that its type has read, the revision it was based on, the
    browser's id for it. `follows`: the ids of the same page's earlier saves that got no reply, so
    that a page is never in conflict with itself. `typed`: as in AttemptItem.
    """

    answer: Any
    base_rev: int
    client_event_id: uuid.UUID | None = None
    follows: Collection[uuid.UUID] = ()
    typed: Mapping[str, Any] | None = None

    @property
    def is_unreadable(self) -> bool:
        return self.answer is None and self.typed is not None

    def means(self, answer: Any, typed: Any) -> bool:
        """Two spellings of a readable answer mean the same."""
        return bool(self.answer == answer and (answer is not None or self.typed == typed))

    def is_stale(self, item: AttemptItem) -> bool:
        """Whether another page has saved something that this one has not seen."""
        return item.draft_rev != self.base_rev and item.draft_event not in self.follows
