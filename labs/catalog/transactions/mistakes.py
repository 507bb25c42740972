"""Feedback for the likely wrong predictions about transactions and sagas."""

from labs.catalog.transactions.messages import Basket, Start
from labs.catalog.transactions.server import ABORTED, COMMITTED
from labs.catalog.transactions.service import WORK
from labs.catalog.transactions.stories import BALANCE
from labs.engine.measures import Mistakes, Moment


def explain_total(moment: Moment, start: Start, total: int, conflicts: int) -> Mistakes:
    if start.story not in ("lost sale", "missing vet"):
        return
    is_sale = start.story == "lost sale"
    anomaly = total + 1 if is_sale else total - 1
    if moment.notes("round_wrong"):
        serial = total - 1 if is_sale else total + 1
        yield (
            serial,
            "That is the result of one transaction after the other. Here Ben reads before Ana "
            f"commits, and {start.level} aborts neither.",
        )
    elif conflicts:
        yield (
            anomaly,
            f"Both read the same state at first, but {start.level} does not let both commit on it.",
        )
    else:
        yield (
            anomaly,
            "That needs both to read the same state. Compare Ben's read with Ana's commit.",
        )
    if not is_sale:
        yield 2, "The first transaction to commit has seen two vets, and nothing stops it."


def explain_shard_state(moment: Moment, state: str, in_doubt: str) -> Mistakes:
    if moment.notes("voted_no"):
        yield (
            COMMITTED,
            "A commit needs a yes from both shards. Check whether the payer has enough.",
        )
        yield (
            in_doubt,
            "A shard is in doubt only between its yes and the decision. Check first how each "
            "shard votes.",
        )
    elif state == in_doubt:
        yield (
            COMMITTED,
            "A shard cannot see the coordinator's disk, and commits only when it is told to.",
        )
        yield ABORTED, "A shard that has voted yes may not abort on its own, however long it waits."


def explain_balance(moment: Moment, basket: Basket, state: str) -> Mistakes:
    change = -basket.euros if basket.payer == "Ana" else basket.euros
    yield (
        BALANCE - change,
        f"That moves the money the wrong way, because {basket.payer} is the payer.",
    )
    if state == COMMITTED:
        yield BALANCE, "A commit on the coordinator's disk is final, and survives a restart."
    elif moment.notes("voted_no"):
        yield (
            BALANCE + change,
            "A payment needs a yes from both shards. Check whether the payer has enough.",
        )


def explain_compensations(compensated: int, *, is_refused: bool) -> Mistakes:
    for count in range(len(WORK) + 1):
        if not is_refused:
            yield (
                count,
                "A saga compensates only after a refusal. Check each step's condition against "
                "this order.",
            )
        elif count < compensated:
            yield (
                count,
                "Every step before the refusal has already committed, so each needs its own "
                "compensation.",
            )
        else:
            yield (
                count,
                "The first step that refuses changes nothing, and the later ones never run, so "
                "they need no compensation.",
            )
