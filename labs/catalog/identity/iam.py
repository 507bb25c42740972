"""A function's role, whose credentials Mallory has stolen, so the cloud cannot tell the two apart.

Policies are evaluated as AWS documents for identity-based policies in one account: an explicit deny
wins, and whatever no statement allows is denied. Resources lack the prefix `arn:aws:s3:::`.
"""

from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

import msgspec

from labs.catalog.identity import messages as m
from labs.catalog.identity.names import ACTION, CLOUD, DENY, FUNCTION, RESOURCE, THIEF, S
from labs.engine.node import Context
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

ALLOWED, EXPLICIT, IMPLICIT = "allowed", "explicit deny", "default deny"
POLICY_SETTINGS = (ACTION, RESOURCE, DENY)
ROUND_US, TIMEOUT_US = 1_500_000, 2 * S


class Statement(msgspec.Struct, frozen=True, array_like=True):
    effect: str
    action: str
    resource: str


TEMPLATES = Statement("Allow", "s3:GetObject", "shop-templates/*")
DENIALS = {
    "nothing": (),
    "backups": (Statement("Deny", "s3:*", "shop-backups/*"),),
    "deleting": (Statement("Deny", "s3:Delete*", "*"),),
}
CALLS = (
    ("s3:GetObject", "shop-templates/logo"),
    ("s3:PutObject", "shop-invoices/1043"),
    ("s3:GetObject", "shop-invoices/1042"),
    ("s3:DeleteObject", "shop-invoices/1042"),
    ("s3:ListBucket", "shop-invoices"),
    ("s3:GetObject", "shop-backups/db"),
    ("s3:PutObject", "shop-site/login"),
)
NEEDED = {"upload": 2, "resend": 3}  # by job: the function makes the first calls, Mallory the rest


def calls_of(caller: str, config: Mapping[str, Any]) -> tuple[tuple[str, str], ...]:
    needed = NEEDED[config["job"]]
    return CALLS[:needed] if caller == FUNCTION else CALLS[needed:]


def evaluate(policy: Sequence[Statement], action: str, resource: str) -> tuple[str, int]:
    """The decision, and the number of the statement that made it, or 0."""
    matching = [
        (one.effect, number)
        for number, one in enumerate(policy, 1)
        if fnmatchcase(action.lower(), one.action.lower()) and fnmatchcase(resource, one.resource)
    ]
    for wanted, decision in (("Deny", EXPLICIT), ("Allow", ALLOWED)):
        for effect, number in matching:
            if effect == wanted:
                return decision, number
    return IMPLICIT, 0


class Decision(NamedTuple):
    caller: str
    action: str
    resource: str
    result: str
    statement: int


class Cloud(Tunable):
    class Memory(msgspec.Struct):
        decided: dict[str, tuple[str, int]] = {}  # by call, under the present policy

    @property
    def policy(self) -> tuple[Statement, ...]:
        action, resource = (one.words(self.setting(one.name)) for one in (ACTION, RESOURCE))
        return Statement("Allow", action, resource), TEMPLATES, *DENIALS[self.setting("deny")]

    def on_setting(self, name: str, ctx: Context) -> None:
        if any(name == one.name for one in POLICY_SETTINGS):
            self.memory.decided = {}

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory, call = self.memory, f"{body.action} {body.resource}"
        decision = evaluate(self.policy, body.action, body.resource)
        ctx.send(src, m.Answer(body.id, decision[0] == ALLOWED))
        if call not in memory.decided:
            memory.decided = memory.decided | {call: decision}
            if len(memory.decided) == len(CALLS):
                blocked = len(calls_of(FUNCTION, self.config)) - len(self.allowed(FUNCTION))
                ctx.note("evaluated", blocked=blocked, stolen=len(self.allowed(THIEF)))

    def decisions(self) -> tuple[Decision, ...]:
        decided = self.memory.decided
        return tuple(
            Decision(caller, action, resource, *decided.get(f"{action} {resource}", ("", 0)))
            for caller in (FUNCTION, THIEF)
            for action, resource in calls_of(caller, self.config)
        )

    def allowed(self, caller: str) -> list[str]:
        rows = (row for row in self.decisions() if row.caller == caller and row.result == ALLOWED)
        return [f"{row.action} on {row.resource}" for row in rows]

    def snapshot(self) -> dict[str, Any]:
        complete = len(self.memory.decided) == len(CALLS)
        return {
            "role": "provider",
            "policy": self.policy,
            "decisions": self.decisions(),
            "stolen": len(self.allowed(THIEF)) if complete else None,
            "settings": describe_settings(self, POLICY_SETTINGS),
        }


class Caller(Tunable):
    """Mallory's script. It repeats its calls regularly, and at once when the policy changes."""

    def on_start(self, ctx: Context) -> None:
        self.on_timer("round", ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if any(name == one.name for one in POLICY_SETTINGS):
            self.on_timer("round", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        id = self.begin(ctx)
        for action, resource in calls_of(ctx.me, self.config):
            ctx.send(CLOUD, m.Call(id, action, resource))
        ctx.set_timer(timer, ROUND_US)

    def begin(self, ctx: Context) -> int:
        return ctx.now_us

    def snapshot(self) -> dict[str, Any]:
        return {"role": "attacker"}


class Function(Caller):
    """Writes an invoice in each round, which fails unless all of its calls are allowed."""

    class Disk(Tunable.Disk):
        jobs: dict[int, tuple[int, int]] = {}  # operation -> when it began, and answers to come

    def begin(self, ctx: Context) -> int:
        for id, (began_us, _) in self.disk.jobs.items():
            if ctx.now_us - began_us > TIMEOUT_US:
                self.end(id, "info", ctx)
        id = ctx.invoke("invoice", "", None)
        self.disk.jobs = self.disk.jobs | {id: (ctx.now_us, NEEDED[self.config["job"]])}
        ctx.sync()
        return id

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.id not in self.disk.jobs:
            return
        began_us, missing = self.disk.jobs[body.id]
        if body.allowed and missing > 1:
            self.disk.jobs = self.disk.jobs | {body.id: (began_us, missing - 1)}
        else:
            self.end(body.id, "ok" if body.allowed else "fail", ctx)

    def end(self, id: int, outcome: str, ctx: Context) -> None:
        self.disk.jobs = {other: job for other, job in self.disk.jobs.items() if other != id}
        ctx.sync()
        ctx.complete(id, outcome)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "server"}
