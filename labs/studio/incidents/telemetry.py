"""Everything that the student on call can see of a night: metrics, logs, traces and tables.

Each attempt of a call is a span, which ends with its reply or with its caller's timeout. Telemetry
only reads the simulation, so the judge's replays of the same night have the same metrics.
"""

from collections import Counter, defaultdict
from dataclasses import asdict, dataclass
from typing import Any, cast

from labs.catalog.studio.database import Database
from labs.catalog.studio.placement import WITNESS
from labs.catalog.studio.scenarios import nodes
from labs.catalog.studio.server import OF, StudioServer
from labs.engine.process import UP, Process
from labs.parts.messages import DEGRADED, OK, Reply, Request
from labs.studio.incidents import logs
from labs.studio.incidents.actions import Script
from labs.studio.incidents.files import GATEWAY, USERS, Plan
from labs.studio.incidents.monitoring import Night, get_component, is_machine

Row = dict[str, Any]
TRACED = 150  # the newest requests, from which traces are sampled


@dataclass(slots=True, kw_only=True)
class Span:
    caller: str
    to: str
    attempt: int
    at_us: int
    until_us: int
    ms: int | None = None
    status: str = "no answer"


class _ObservedNight(Night):
    """`keys`, `replies` and `closed` are of the current minute, and the tables of the last one."""

    def __init__(self, variant: Plan) -> None:
        self.logs = logs.Logs()
        self.keys: dict[str, Counter[str]] = defaultdict(Counter)
        self.replies: dict[str, list[bool]] = defaultdict(list)
        self.open: dict[tuple[str, int, int], Span] = {}
        self.closed: list[Span] = []
        self.spans: dict[int, list[Span]] = defaultdict(list)
        self.ended: list[Row] = []
        self.tables: dict[str, list[Row]] = {}
        super().__init__(variant)

    def _log(self, machine: str, text: str) -> None:
        self.logs.write(self.now_us // 10**6, machine, text)

    def _get_server(self, machine: str) -> StudioServer:
        return cast(StudioServer, self.processes[machine].node)

    def send(self, src: str, dst: str, body: Any) -> None:
        if type(body) is Request:
            self._see_request(src, dst, body)
        elif type(body) is Reply:
            self._see_reply(src, dst, body)
        super().send(src, dst, body)

    def _see_request(self, src: str, dst: str, request: Request) -> None:
        self.keys[dst][request.key.partition(OF)[0]] += 1
        caller, attempt = self._get_server(src), request.attempt
        if pending := caller.memory.pending.get(request.id):  # bots wait for no answer
            timeout_us = caller.calls()[pending.call].policy.timeout_us
            until_us = min(pending.until_us, self.now_us + timeout_us)
            span = Span(caller=src, to=dst, attempt=attempt, at_us=self.now_us, until_us=until_us)
            self.open[src, request.id, attempt] = span
            self.spans[request.trace].append(span)
        if attempt > 1:
            self._log(src, f"WARN retrying a call, to {dst}")

    def _see_reply(self, src: str, dst: str, reply: Reply) -> None:
        is_ok, key = reply.status in (OK, DEGRADED), (dst, reply.id, reply.attempt)
        self.replies[src].append(is_ok)
        own = "" if is_ok else logs.describe_own_failure(self._get_server(src), reply.why)
        if own:
            self._log(src, f"ERROR {own}")
        if key in self.open and self.now_us <= self.open[key].until_us:
            self._close_span(self.open.pop(key), self.now_us, "ok" if is_ok else own or "error")
            if not is_ok and self.is_running(dst) and get_component(dst) != USERS:
                self._log(dst, f"WARN call to {src} returned an error")

    def _close_span(self, span: Span, at_us: int, status: str) -> None:
        span.ms, span.status = (at_us - span.at_us) // 1000, status
        self.closed.append(span)

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations[operation]
        reason = self.find_failure(operation, outcome, value)
        error = reason and logs.describe_complaint(reason)
        took_ms = (self.now_us - invoked.t_us) // 1000
        self.ended.append({"id": operation, "kind": invoked.f, "ms": took_ms, "error": error})
        if error:
            self._log(USERS, f"ERROR a request for {invoked.f} got {error}")
        super().complete(operation, outcome, value)

    def note(self, node: str, name: str, fields: dict[str, Any]) -> None:
        if name in logs.NOTES:
            self._log(node, logs.NOTES[name].format(**fields))
        super().note(node, name, fields)

    def set_status(self, process: Process, status: str) -> None:
        if status == UP and self.now_us:
            self._log(process.id, "NOTICE started")
        super().set_status(process, status)

    def close_minute(self, minute: int) -> None:
        servers = list(nodes(self, StudioServer))
        self._expire_spans(minute)
        self._write_routine_lines(minute, servers)
        self.tables = {
            "machines": [self._measure_machine(server) for server in servers if is_machine(server)],
            "calls": self._measure_calls(),
        }
        for tally in (self.keys, self.replies, self.closed):
            tally.clear()
        super().close_minute(minute)

    def _expire_spans(self, minute: int) -> None:
        for key in [key for key, span in self.open.items() if span.until_us < self.now_us]:
            span = self.open.pop(key)
            if self.is_running(span.caller):
                self._close_span(span, span.until_us, "timed out")
                ms = span.ms or 0
                waited = f"{ms:.0f} ms" if ms < 100 else f"{ms / 1000:.1f} s"
                text = f"WARN call to {span.to} timed out after {waited}"
                self.logs.write(minute, span.caller, text)

    def _write_routine_lines(self, minute: int, servers: list[StudioServer]) -> None:
        served = {get_component(span.to): span for span in self.closed if span.status == "ok"}
        for span in served.values():
            self.logs.write(minute, span.to, f"INFO answered {span.caller} in {span.ms} ms")
        if stuck := self.count_stuck_jobs():
            self.logs.write(minute, USERS, logs.describe_stuck_jobs(stuck))
        spares = [server.config.id for server in servers if not server.is_rented()]
        for server in servers:
            if self.is_running(machine := server.config.id):
                if self.keys[machine] and machine != GATEWAY:
                    self.logs.write(minute, machine, logs.describe_keys(self.keys[machine]))
                for text in logs.describe_state(server, self.now_us, spares):
                    self.logs.write(minute, machine, text)

    def _measure_machine(self, server: StudioServer) -> Row:
        machine = server.config.id
        is_up, replies = self.is_running(machine), self.replies[machine]
        state = "up" if is_up else "down"
        if is_up and isinstance(server, Database) and server.others():
            state = "leader" if server.leads() else "follower"
        if is_up and server.config.role == WITNESS:
            state = WITNESS
        return {
            "of": get_component(machine),
            "name": machine,
            "state": state,
            "requests": self.keys[machine].total(),
            "errors": 100 * replies.count(False) // max(1, len(replies)),
            "cpu": server.memory.told[2] if is_up else 0,
            "queue": len(server.memory.station.queue) if is_up else 0,
        }

    def _measure_calls(self) -> list[Row]:
        by_wire = defaultdict(list)
        for span in self.closed:
            by_wire[get_component(span.caller), get_component(span.to)].append(span)
        return [
            {
                "of": source,
                "name": target,
                "calls": len(spans),
                "errors": sum(span.status not in ("ok", "timed out") for span in spans),
                "timeouts": sum(span.status == "timed out" for span in spans),
                "slowest_ms": max(span.ms or 0 for span in spans),
            }
            for (source, target), spans in sorted(by_wire.items())
        ]

    def sample_traces(self) -> list[Row]:
        """The newest request of each kind that failed, and the newest that did not."""
        newest = {(not trace["error"], trace["kind"]): trace for trace in self.ended[-TRACED:]}
        return [
            trace | {"spans": [asdict(span) for span in self.spans[trace["id"]]]}
            for _, trace in sorted(newest.items())
        ]


def observe(variant: Plan, script: Script) -> dict[str, Any]:
    """The readings of a shift. `metrics`: component -> signal -> a value for each minute.
    Raises ParameterError.
    """
    night = _ObservedNight(variant)
    for minute, machine, text in script.notices:
        night.logs.write(minute, machine, f"NOTICE {text}")
    night.play(script.commands, script.now)
    lines = night.logs.group_by_component()
    own = [box.id for box in variant.design.boxes if box.role != "provider"]
    return {
        "metrics": night.signals,
        "logs": {id: lines.get(id, []) for id in own},
        "traces": night.sample_traces(),
        **night.tables,
    }
