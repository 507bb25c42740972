"""The data for tests/engine/test_every_lab.py."""

from labs.catalog.streams import LAB
from labs.catalog.streams.batch import Batch
from labs.catalog.streams.log import Log
from labs.catalog.streams.phone import Phone
from labs.catalog.streams.projection import Projection
from labs.catalog.streams.stream import Stream
from labs.catalog.streams.windows import Windowing
from labs.engine.contract import Attempt, Contract, Edit, Trial

S = 1_000_000
TUNNEL = [(S, "tunnel", {"seconds": 7})]
TRAVEL = [(S, "look_back", {"event": 12})]


def outage(node):
    return [(5 * S, "power_loss", {"node": node}), (6 * S, "restart_all", {})]


def copies(node):
    return [(0, "duplicating_link", {"a": "log", "b": node, "percent": 100})]


MUTANTS = [
    Edit("the log confirms without a sync", "stored-once", Trial(20, outage("log")),
         Log.on_append, "ctx.sync()", "pass"),
    Edit("the log mixes the serials of both phones", "stored-once", Trial(20),
         Log.on_append, "one.account == src", "True"),
    Edit("a phone retries only the first payment of an upload", "stored-once",
         Trial(20, [(S, "partition", {"nodes": ["Ana"]}), *TUNNEL]),
         Phone.upload, "for one in due))", "for one in due[:1]))"),
    Edit("the projection applies a page twice", "balances-follow-events",
         Trial(20, copies("totals")),
         Projection.on_message, "== self.memory", "<= self.memory"),
    Edit("time travel starts from a later snapshot", "balances-follow-events", Trial(20, TRAVEL),
         Projection.restore, "one.position <= limit", "True"),
    Edit("time travel reads past its event", "balances-follow-events", Trial(20, TRAVEL),
         Projection.on_message, "[: trip.target - body.after]", ""),
    Edit("receipts are sent without a sync", "one-receipt", Trial(20, outage("totals")),
         Projection.send_receipts, "ctx.sync()", "disk.mail_serial = ctx.now_us"),
    Edit("a replay moves the mark of sent receipts back", "one-receipt",
         Trial(20, [(S, "rebuild", {})]),
         Projection.send_receipts, "max(disk.mailed, position)", "position"),
    Edit("the stream counts a page twice", "windows-add-up", Trial(20, copies("stream")),
         Stream.on_message, "body.after !=", "body.after >"),
    Edit("a late event is dropped silently", "windows-add-up", Trial(20, TUNNEL),
         Stream.count, "dropped + 1", "dropped"),
    Edit("a window includes its end", "windows-add-up", Trial(20),
         Windowing.assign, "at_ms - self.size_ms", "at_ms - self.size_ms - 1"),
    Edit("the watermark goes back", "watermark-holds", Trial(20, [(5 * S, "set_allowance", {})]),
         Stream.advance, "max(disk.watermark_ms,", "max(0,"),
    Edit("the watermark ignores the allowance", "watermark-holds", Trial(20),
         Stream.advance, " - disk.allowance_ms", ""),
    Edit("the clock closes a window", "watermark-holds", Trial(20),
         Stream.close_if_due, "self.disk.watermark_ms", "ctx.now_us // 1000"),
    Edit("a window closes only if the watermark equals its end", "windows-close", Trial(20),
         Stream.close_if_due, "end_ms >", "end_ms !="),
    Edit("the batch job does not sort", "batch-is-exact", Trial(20, TUNNEL),
         Batch.count, "sorted(self.memory.read)", "self.memory.read"),
    Edit("one phone can declare the data complete", "batch-is-exact",
         Trial(20, [(S, "tunnel", {"seconds": 12})]),
         Log.on_fetch, "min(", "max("),
]  # fmt: skip


FAULTS = [
    (0, "chaos", {"per_minute": 90}),
    (S, "duplicating_link", {"a": "log", "b": "stream"}),
    (S, "reordering_link", {"a": "log", "b": "totals", "ms": 500}),
    (2 * S, "tunnel", {}),
    (5 * S, "rebuild", {}),
    (6 * S, "look_back", {"event": 19}),
    (12 * S, "recount", {}),
    (16 * S, "chaos", {"per_minute": 0}),
    (19 * S, "heal", {}),
]


def faults(shape, policy):
    given = {"shape": shape, "late_events": policy}
    return [Trial(32, FAULTS, given | {"per_phone": seed == 2}, seed) for seed in range(3)]


def all_readers_caught_up(played):
    state = {id: process.snapshot for id, process in played.simulation.processes.items()}
    assert state["log"]["stored"] - state["totals"]["applied"] <= 3
    assert all(one.t_us > 29 * S for one in played.simulation.operations.values())
    assert state["stream"]["watermark_ms"] > 27_000
    exact = {row[:4] for row in state["batch"]["results"]}
    assert exact
    if played.simulation.parameters["late_events"] == "update":
        assert exact <= {row[:4] for row in state["stream"]["windows"]}


def only_long_delays_lose_events(scenario, played):
    assert bool(played.notes("late_dropped")) == (scenario in ("tunnel", "rush", "dashboard"))


SHORT = [(S, "handle_late", {}), (2 * S, "set_allowance", {"ms": 500})]

CONTRACT = Contract(
    breaks={scenario: {"balances-follow-events"} for scenario in ("bug", "repair")},
    scenario_seconds=20,
    check_scenario=only_long_delays_lose_events,
    attempts=[Attempt("a short allowance, with corrections", LAB.challenges[-1].name, 24, SHORT)],
    mutants=MUTANTS,
    faults={
        f"{shape}, {policy}": faults(shape, policy)
        for shape in ("tumbling", "sliding", "session")
        for policy in ("drop", "update")
    },
    check_recovery=all_readers_caught_up,
)
