"""All history checkers by name: what they look at, and how a run's events, or a file, are given to
them.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from labs.engine.events import Event
from labs.engine.histories import (
    causal,
    exactly_once,
    isolation,
    key_order,
    mutual_exclusion,
    sequential,
    serializability,
    session_guarantees,
)
from labs.engine.histories.budget import Budget
from labs.engine.histories.history import Operation, from_events
from labs.engine.histories.keys import check_history
from labs.engine.histories.rows import Row, Wants, rows_from_events
from labs.engine.histories.transactions import transactions_from_events
from labs.engine.histories.verdict import Verdict


@dataclass(frozen=True, slots=True, kw_only=True)
class Checker:
    """`check` takes operations and a budget, or rows and a budget where it says which rows it
    `wants`.
    """

    name: str
    title: str
    failure: str  # what clients saw, where it is violated
    check: Callable[[Iterable[Any], Budget | None], Verdict]
    wants: Wants | None = None
    # said after their number, where it holds
    satisfied: str = "client operations, each with its place"
    transactions: bool = False  # its operations are whole transactions


def linearizable(operations: Iterable[Operation], budget: Budget | None = None) -> Verdict:
    return check_history(operations, budget=budget)


def exactly_once_check(rows: Iterable[Row], budget: Budget | None = None) -> Verdict:
    return exactly_once.check(rows, budget)


LINEARIZABLE: Final = "linearizable"
CAUSAL: Final = "client operations, none before its causes"
OLD: Final = "client operations, no read too old"
ROWS: Final = "steps of operations and effects, none out of place"
CHECKERS: Final = {
    checker.name: checker
    for checker in (
        Checker(
            name=LINEARIZABLE,
            title="Linearizability",
            failure="Answers that one copy of the data cannot give",
            check=linearizable,
        ),
        Checker(
            name=sequential.NAME,
            title="Sequential consistency",
            failure="Answers that fit no common order",
            check=sequential.check,
        ),
        Checker(
            name=sequential.KEYS_NAME,
            title="Sequential consistency of each key",
            failure="Answers about one key that fit no order",
            check=sequential.check_keys,
        ),
        Checker(
            name=causal.NAME,
            title="Causal consistency",
            failure="Answers that contradict cause and effect",
            check=causal.check,
            satisfied=CAUSAL,
        ),
        Checker(
            name=causal.CONVERGENCE_NAME,
            title="Causal convergence",
            failure="Answers that contradict a common order of writes",
            check=causal.check_convergence,
            satisfied=CAUSAL,
        ),
        *(
            Checker(
                name=name,
                title=name.replace("-", " ").capitalize(),
                failure="A client read something too old",
                check=session_guarantees.checker(name),
                satisfied=OLD,
            )
            for name in session_guarantees.GUARANTEES
        ),
        *(
            Checker(
                name=name, title=title, failure=failure, check=check, wants=wants, satisfied=ROWS
            )
            for name, title, failure, check, wants in (
                (
                    exactly_once.NAME,
                    "Exactly-once effect",
                    "An operation took effect not exactly once",
                    exactly_once_check,
                    exactly_once.WANTS,
                ),
                (
                    key_order.NAME,
                    "Per-key order",
                    "Effects on one key are out of order",
                    key_order.check,
                    key_order.WANTS,
                ),
                (
                    mutual_exclusion.NAME,
                    "Mutual exclusion",
                    "Two processes worked under one lock",
                    mutual_exclusion.check,
                    mutual_exclusion.WANTS,
                ),
            )
        ),
        Checker(
            name=serializability.NAME,
            title="Serializability",
            failure="Transactions that fit no serial order",
            check=serializability.check,
            satisfied="transactions, as if one ran after another",
            transactions=True,
        ),
        *(
            Checker(
                name=level,
                title=level.replace("-", " ").capitalize(),
                failure="Transactions with an anomaly that this level forbids",
                check=isolation.checker(level),
                satisfied="transactions, without an anomaly that this level forbids",
                transactions=True,
            )
            for level in isolation.LEVELS
            if level != serializability.NAME
        ),
    )
}


def check_run(
    name: str, events: Iterable[Event], effects: Mapping[str, str], budget: Budget | None = None
) -> tuple[Verdict, int]:
    """What the checker says of a run's events, and of how many operations or rows it says so.
    `effects`: note -> type of row.

    Raises HistoryError, with a seq, where the events are no history.
    """
    checker = CHECKERS[name]
    operations_of = transactions_from_events if checker.transactions else from_events
    found: list[Any] = (
        operations_of(events)
        if checker.wants is None
        else rows_from_events(events, effects, checker.wants)
    )
    return checker.check(found, budget), len(found)
