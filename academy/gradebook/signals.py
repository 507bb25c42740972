"""The signals with which the gradebook notifies the applications that depend on it."""

from collections.abc import Iterable
from typing import Any

from django.dispatch import Signal

# Cells or totals may have changed. Sent inside the transaction that changed them, with
# `school_class_id`, `column_id` (None if no single column changed) and `user_ids` (None for all).
grades_changed = Signal()

# An instructor is about to finalise the grades of `school_class`. A receiver returns an
# `open_work.Check`, or None if it has nothing to check in this class.
checks_wanted = Signal()


def announce_events(events: Iterable[Any]) -> None:
    """Sends `grades_changed` for new events of the gradebook's log, once for each column."""
    users: dict[tuple[int, int], set[int]] = {}
    for event in events:
        users.setdefault((event.school_class_id, event.column_id), set()).add(event.user_id)
    for (school_class, column), user_ids in users.items():
        grades_changed.send(
            sender=None, school_class_id=school_class, column_id=column, user_ids=sorted(user_ids)
        )


def announce_weights(sender: Any, instance: Any, **kwargs: Any) -> None:
    """Sends `grades_changed` after a column, a category or a policy was saved or deleted."""
    grades_changed.send(
        sender=None, school_class_id=instance.school_class_id, column_id=None, user_ids=None
    )
