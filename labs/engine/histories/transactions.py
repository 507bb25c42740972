"""Histories of transactions: operations whose `f` is `txn` and whose value is a list of steps.

- `["r", key, value]` read a value, or a whole list. Null is the state before the first write.
- `["w", key, value]` replaced the value.
- `["append", key, value]` added an element to a list.
- `["scan", prefix, {key: value}]` read all keys that begin with the prefix.

The steps of a completion replace those of its invoke. An invoke may have null instead of steps,
since a program often decides what it writes after it has read. Only the reads of an `ok`
transaction count. The other rules are those of `history`.

Files are read as Elle reads them: a line with steps may have any `f` or none, and a history may
consist of completions alone.
"""

from collections.abc import Iterable
from typing import Any, Final

from labs.engine.events import Event, OperationEvent
from labs.engine.histories.history import (
    HistoryError,
    Operation,
    Outcome,
    Pairing,
    encoded,
    from_events,
    is_scalar,
)
from labs.engine.histories.reading import checked, of_clients, take

TXN: Final = "txn"
STEPS: Final = (
    '["r", key, value], ["w", key, value], ["append", key, value] or ["scan", prefix, {key: value}]'
)


def is_list(value: Any) -> bool:
    return isinstance(value, list | tuple)


def is_readable(value: Any) -> bool:
    return is_scalar(value) or (is_list(value) and all(map(is_scalar, value)))


def is_step(step: Any) -> bool:
    match step:
        case ["r", key, value]:
            return is_scalar(key) and is_readable(value)
        case ["w" | "append", key, value]:
            return is_scalar(key) and is_scalar(value)
        case ["scan", str(), dict() | None as rows]:
            return all(k.startswith(step[1]) and is_readable(v) for k, v in (rows or {}).items())
    return False


def check_steps(position: int, f: str, steps: Any) -> None:
    if f != TXN:
        raise HistoryError(position, f'the f of a transaction is "txn"; got {encoded(f)}')
    if steps is not None and not is_list(steps):
        raise HistoryError(position, f"the value is a list of steps; got {encoded(steps):.80}")
    for step in steps or ():
        if not is_step(step):
            raise HistoryError(position, f"a step is {STEPS}; got {encoded(step):.80}")


class TransactionPairing(Pairing):
    def check_invoke(self, operation: Operation) -> None:
        check_steps(operation.invoked, operation.f, operation.value)

    def result(self, operation: Operation, position: int, outcome: Outcome, value: Any) -> Any:
        check_steps(position, operation.f, value)
        if value is None and outcome == "ok":
            raise HistoryError(position, "an ok transaction needs a value: its steps")
        return operation.value if value is None else value


def read_transactions(lines: Iterable[bytes]) -> list[Operation]:
    """Positions are line numbers, from 1. Raises HistoryError with the first wrong line."""
    pairing = TransactionPairing()
    found = [(number, checked(number, as_txn(entry))) for number, entry in of_clients(lines)]
    has_invokes = any(entry["type"] == "invoke" for _, entry in found)
    for number, entry in found:
        if not has_invokes:
            take(number, entry | {"type": "invoke"}, "register", pairing)
        take(number, entry, "register", pairing)
    return pairing.operations()


def as_txn(entry: dict[str, Any]) -> dict[str, Any]:
    steps = entry.get("value")
    has_steps = isinstance(steps, list) and all(is_list(step) for step in steps)
    return entry | {"f": TXN} if has_steps or entry.get("f") is None else entry


def transactions_from_events(events: Iterable[Event]) -> list[Operation]:
    """The transactions of a run. Positions are seqs; other operations are passed over."""
    own = (event for event in events if isinstance(event, OperationEvent) and event.f == TXN)
    return from_events(own, TransactionPairing())


def name_of(transaction: Operation) -> str:
    """The `key` of its invoke if it has one, else T and the position of the invoke."""
    return str(transaction.key or f"T{transaction.invoked}")
