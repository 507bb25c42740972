"""What the log and its readers guarantee. A late event breaks no guarantee if it is reported."""

import msgspec

from labs.catalog.streams.audit import logged, true_counts, true_ledger, unsent
from labs.catalog.streams.ledger import TODAY
from labs.catalog.streams.messages import ACCOUNTS, LOG
from labs.catalog.streams.stream import IDLE_MS
from labs.catalog.streams.windows import in_seconds
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation


class StoredOnce(Invariant):
    name = "stored-once"
    title = "Each payment is stored once"
    failure = "A payment is missing or duplicated"
    text = "each payment is in the log once, or still on its phone"
    watches = frozenset()
    every_us = 1_000_000

    def tick(self, simulation: Simulation) -> Violation | None:
        log, today = simulation.processes[LOG], logged(simulation)[TODAY:]
        stored = set(today)
        if len(stored) < len(today):
            return Violation.at(
                log, "A payment reached the log twice, and the log stored the duplicate."
            )
        made = sum(simulation.processes[id].node.disk.made for id in ACCOUNTS)
        kept = len(stored.union(unsent(simulation)))
        if kept < made:
            return Violation.at(
                log, f"The phones made {made} payments, and only {kept} still exist."
            )
        return None


class BalancesFollowEvents(Invariant):
    name = "balances-follow-events"
    title = "Balances add up"
    failure = "A balance was wrong"
    text = "a balance, now or in the past, is the sum of the events up to that point"
    watches = frozenset({"states"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        for ledger in (process.node.memory.ledger, process.node.memory.past):
            if ledger and ledger != (true := true_ledger(simulation, ledger.position)):
                return Violation.at(
                    process,
                    f"After event {ledger.position} the projection says {ledger.words()}. The "
                    f"events add up to {true.words()}.",
                )
        return None


class OneReceipt(Invariant):
    name = "one-receipt"
    title = "No receipt is sent twice"
    failure = "A replay sent old e-mails"
    text = "a replay has no side effects"
    watches = frozenset({"receipts"})

    class State(msgspec.Struct):
        newest: int = TODAY

    state: State

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        for event in process.node.disk.last.events:
            if event <= self.state.newest:
                return Violation.at(process, f"The receipt for event {event} went out again.")
            self.state.newest = event
        return None


class WindowsAddUp(Invariant):
    name = "windows-add-up"
    title = "Windows add up"
    failure = "A window has a wrong count"
    text = "the stream counts each event in the windows of its event time, or reports it as dropped"
    watches = frozenset({"read"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        disk = process.node.disk
        for window, true in true_counts(disk.windows, logged(simulation)[: disk.position]):
            # A dropped event belongs to no session, so any session may lack it.
            slack = disk.dropped if window.account else 0
            if not true - slack <= window.count + window.dropped <= true:
                return Violation.at(
                    process,
                    f"For {window.words()} the stream counted {window.count} and dropped "
                    f"{window.dropped}. Of the events that it read, {true} happened then.",
                )
        return None


class WatermarkHolds(Invariant):
    name = "watermark-holds"
    title = "The watermark holds"
    failure = "The watermark was not respected"
    text = "the watermark keeps its allowance and never goes back, and no window closes before it"
    watches = frozenset({"read", "watermark_ms"})

    class State(msgspec.Struct):
        watermark_ms: int = 0

    state: State

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        disk = process.node.disk
        before_ms = self.state.watermark_ms if disk.position > TODAY else 0  # 0: a recount began
        self.state.watermark_ms = disk.watermark_ms
        at = in_seconds(disk.watermark_ms)
        if disk.watermark_ms < before_ms:
            return Violation.at(process, f"It went back from {in_seconds(before_ms)} s to {at} s.")
        if disk.watermark_ms > max(before_ms, max(disk.newest_ms) - disk.allowance_ms):
            return Violation.at(
                process, f"At {at} s it is closer to the newest event than allowed."
            )
        for window in disk.windows:
            if window.closed_ms and window.end_ms > disk.watermark_ms:
                return Violation.at(process, f"It is at {at} s, but {window.words()} is closed.")
        return None


class WindowsClose(Invariant):
    """Judged in event time: a stream that gets no events cannot close anything."""

    name = "windows-close"
    title = "Windows close"
    failure = "A window stays open"
    text = f"while events arrive, a window waits at most the allowance and {IDLE_MS // 1000} s more"
    watches = frozenset({"read"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        disk = process.node.disk
        newest_ms = max(disk.newest_ms)
        for window in disk.windows:
            if not window.closed_ms and window.end_ms + disk.allowance_ms + IDLE_MS < newest_ms:
                return Violation.at(
                    process,
                    f"An event of second {in_seconds(newest_ms)} has arrived, and "
                    f"{window.words()} still has no result.",
                )
        return None


class BatchIsExact(Invariant):
    name = "batch-is-exact"
    title = "The batch job is exact"
    failure = "The batch job reported a wrong count"
    text = "a result of the batch job counts every payment that happened in its window"
    watches = frozenset({"results"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        made = {*logged(simulation), *unsent(simulation)}
        for window, true in true_counts(process.node.disk.results, made):
            if window.count != true:
                return Violation.at(
                    process, f"It counted {window.count} in {window.words()}. There were {true}."
                )
        return None


INVARIANTS = (
    StoredOnce,
    BalancesFollowEvents,
    OneReceipt,
    WindowsAddUp,
    WatermarkHolds,
    WindowsClose,
    BatchIsExact,
)
