"""The data for tests/engine/test_every_lab.py."""

from dataclasses import replace

from labs.catalog.pipeline import LAB
from labs.catalog.pipeline.broker import Broker
from labs.catalog.pipeline.consumer import Consumer, Payment
from labs.catalog.pipeline.ledger import Ledger
from labs.catalog.pipeline.partitioned_log import LogBroker
from labs.catalog.pipeline.settings import CHECK_SEQUENCE
from labs.catalog.pipeline.shop import PublishingShop
from labs.catalog.pipeline.switches import DEAD_LETTERS, HOLD_KEY
from labs.engine.actions import at
from labs.engine.contract import Attempt, Contract, Edit, Trial, switch_trials

S = 1_000_000
RUNS = switch_trials(LAB)
BACK = (3 * S, "restart_all", {})
LINK = {"a": "shop", "b": "broker"}
RUNS |= {
    "broker loses power": Trial(
        8,
        [
            (0, "crash", {"node": "pay1"}),
            (0, "crash", {"node": "pay2"}),
            (S, "power_loss", {"node": "broker"}),
            BACK,
        ],
    ),
    "bank is down": Trial(8, [(0, "crash", {"node": "bank"}), BACK]),
    "publish is lost": Trial(6, [(0, "cut", LINK), (1_800_000, "heal", {})]),
    "publish comes twice": Trial(
        6, [(0, "duplicating_link", LINK | {"percent": 100})], {"idempotent": False}
    ),
    "consumer dies": Trial(16, [(S // 2, "crash", {"node": "pay1"})]),
    "consumer crashes": Trial(16, RUNS["ack_after_work"].script, {"dead_letters": False}),
    "sequences": Trial(8, [(S, "sign_up", {})], {"transport": "queue", "check_sequence": True}),
}
RUNS = {
    name: replace(run, parameters=run.parameters | {"services": 1}) for name, run in RUNS.items()
}
MUTANTS = [
    Edit("the shop does not read its outbox after a restart", "nothing-lost", RUNS["outbox"],
         PublishingShop.on_start, "self.disk.outbox", "()"),
    Edit("the broker confirms without a sync", "nothing-lost", RUNS["broker loses power"],
         Broker.on_publish, "ctx.sync()", "pass"),
    Edit("the broker stores an event after a gap", "nothing-lost", RUNS["publish is lost"],
         Broker.on_publish, "publish.after >", "0 >"),
    Edit("a time-out of the bank counts as success", "nothing-lost", RUNS["bank is down"],
         Payment.on_timer, "TIME_OUT", "''"),
    Edit("a consumer acknowledges a failure", "nothing-lost", RUNS["dead_letters"],
         Consumer.finish, "elif failure", "elif False"),
    Edit("an offset moves by two", "nothing-lost", RUNS["by_id"],
         LogBroker.advance, "+ 1", "+ 2"),
    Edit("an early event is confirmed", "nothing-lost", RUNS["sequences"],
         Ledger.book, "return False", "return True"),
    Edit("the broker stores a repeated event again", "effect-once", RUNS["publish comes twice"],
         Broker.on_publish, "publish.id >", "publish.id >="),
    Edit("the window of seen ids is in milliseconds", "effect-once", RUNS["idempotent"],
         Ledger.book, "1_000_000", "1_000"),
    Edit("the partition follows the amount", "in-order", RUNS["hold_key"],
         LogBroker.partition_of, "event.customer", "event.euros"),
    Edit("dead letters go back newest first", "in-order", RUNS["hold_key"],
         Broker.dispatch, "[:1]", "[-1:]"),
    Edit("a silent member keeps its partitions", "in-time", RUNS["consumer dies"],
         Broker.expire, "self.remove(name, member, ctx)", "pass"),
    Edit("an unanswered event is not delivered again", "in-time", RUNS["consumer crashes"],
         Broker.expire, "delivery.release(now_us)", "pass"),
    Edit("failures are not counted", "in-time", RUNS["dead_letters"],
         Broker.on_nack, "failures +=", "failures ="),
]  # fmt: skip


FAULTS = [
    at(0, "chaos", per_minute=90),
    at(0, "flaky"),
    at(1, "reordering_link", a="shop", b="broker", ms=500),
    at(2, "duplicating_link", a="pay1", b="broker"),
    at(3, "sign_up"),
    at(5, "poison"),
    at(7, "crash_at"),
    at(9, "rewind"),
    at(16, "chaos", per_minute=0),
    at(16, "flaky", fail_percent=0),
    at(16, "traffic", orders_per_minute=0),
    at(24, "redrive"),
]


def faults(**rules):
    return [Trial(50, FAULTS, rules | {"services": 2}, seed, {"in-time"}) for seed in range(5)]


def each_event_took_effect(played):
    shown = {id: process.snapshot for id, process in played.simulation.processes.items()}
    assert not played.simulation.operations
    assert shown["bank"]["effects"] == shown["stock"]["effects"] == shown["shop"]["announced"]


SLOWLY = {
    "fewest-consumers": [at(30, "scale", consumers=6), at(45, "scale", consumers=3)],
    "drain-poison": [HOLD_KEY.at(30, True), DEAD_LETTERS.at(35, True), at(45, "redrive")],
    "payment-first": [at(20, "sign_up"), CHECK_SEQUENCE.at(30, True), at(40, "sign_up")],
}

CONTRACT = Contract(
    breaks={scenario: {"in-time"} for scenario in ("poison", "overload", "burst", "sale")}
    | {"flash-sale": {"in-order", "in-time"}},
    scenario_seconds=20,
    attempts=[Attempt(f"{name}, slowly", name, 70, SLOWLY[name], reaches=1) for name in SLOWLY],
    mutants=MUTANTS,
    faults={"log": faults(), "queue": faults(transport="queue", check_sequence=True)},
    check_recovery=each_event_took_effect,
)
