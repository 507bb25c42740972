"""A brief: who comes, what their requests need, what they may expect, and what it may cost.

An hour of the day takes a second. A run simulates one of `scale` equal cells of the system, and of
that cell one request in `sample`, on cores that are `sample` times slower than real ones. So its
machines have the utilisation of the full load. Rates and times in a brief are those of the run,
while the bill and the estimate are for the whole system.
"""

from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from labs.catalog.studio.chapter import Chapter
from labs.catalog.studio.design import Document, Id, Title, check_among
from labs.catalog.studio.palette import ALL, COMPONENT_TYPES, READS, WRITES
from labs.engine import regions
from labs.parts.clients.browsers import RESOLVE
from labs.parts.pricing import MONTH_HOURS

HOURS = 24
RATE_PER_S_MAX = 1_000
SCENARIOS_MAX = 12
HOSTILE_USERS, HOSTILE_USERS_MAX = 2, 1_000  # of a flood
REQUESTS_MAX = 60_000  # of all scenarios of a brief together
DATA, FILE, JOB = "data", "file", "job"  # what a request can need, besides providers
ORDINARY = "ordinary"
# percent of the peak, from midnight on
EVENING = (
    40, 30, 20, 20, 20, 20, 30, 40, 50, 60, 60, 60,
    70, 70, 60, 60, 70, 80, 90, 100, 100, 90, 70, 50,
)  # fmt: skip

Name = Annotated[str, Meta(pattern=r"^[a-z][a-z0-9-]{0,23}\Z")]
Text = Annotated[str, Meta(max_length=4000, pattern=r"^[^\x00\ud800-\udfff]*\Z")]
Milliseconds = Annotated[int, Meta(ge=0, le=5_000)]
Seconds = Annotated[int, Meta(ge=0, le=60)]
Bytes = Annotated[int, Meta(ge=0, le=100_000_000)]
Percent = Annotated[float, Meta(ge=0, le=100)]
# UNSET is false and is not encoded, so a brief that omits the field keeps its stored verdicts.
Demand = bool | UnsetType
Seed = Annotated[int, Meta(ge=0, le=1_000_000)]
type Seeds = tuple[Seed, Seed, Seed]
Hours = Annotated[
    tuple[Annotated[int, Meta(ge=0, le=100)], ...], Meta(min_length=HOURS, max_length=HOURS)
]


class Crowd(Document, frozen=True, kw_only=True):
    """The users of one region. `hours` are in their own time, `utc_offset` ahead of the run's.
    With `think_s` they are closed users, who wait for an answer and think before they ask again.
    """

    region: str
    peak_per_s: Annotated[int, Meta(ge=1, le=RATE_PER_S_MAX)]
    hours: Hours = EVENING
    utc_offset: Annotated[int, Meta(ge=-12, le=14)] = 0
    think_s: Seconds = 0

    def __post_init__(self) -> None:
        check_among("The region", self.region, regions.NAMES)

    def percent(self, hour: int) -> int:
        return self.hours[(hour + self.utc_offset) % HOURS]


class RequestKind(Document, frozen=True, kw_only=True):
    """One kind of request (docs/extending/briefs.md)."""

    name: Name
    share: Annotated[int, Meta(ge=1, le=100)] = 1
    writes: bool = False
    work_ms: Milliseconds = 0
    data_ms: Milliseconds = 0
    job_ms: Milliseconds = 0
    table: Name = "data"
    file: bool = False
    providers: Annotated[tuple[Name, ...], Meta(max_length=4)] = ()
    keys: Annotated[int, Meta(ge=1, le=10_000)] = 1_000
    stale_s: Annotated[int, Meta(ge=0, le=3600)] = 0
    public: bool = False
    must_reach_service: bool = False
    later_s: Seconds = 0
    later_only: Annotated[tuple[Name, ...], Meta(max_length=7)] = ()
    answer_bytes: Bytes = 2_000
    stored_bytes: Bytes = 0

    def __post_init__(self) -> None:
        if self.writes and not (self.data_ms or self.file):
            raise ValueError(f"{self.name} writes, so it needs a store: give it data_ms or file")
        if self.writes and (self.stale_s or self.public):
            raise ValueError(f"{self.name} writes, and only reads have stale_s or public")
        if not self.writes and (self.later_s or self.stored_bytes):
            raise ValueError(f"{self.name} has later_s or stored_bytes, so it needs writes: true")
        if self.must_reach_service and not self.work_ms:
            raise ValueError(f"{self.name} must reach a service, so it needs work_ms")
        if self.later_only and not self.later_s:
            raise ValueError(f"{self.name} has later_only, so it needs later_s")
        for need in self.later_only:
            check_among(f"For {self.name}, `later_only`", need, self.needs())

    def needs(self) -> tuple[str, ...]:
        """What a service must get done for it, in this order."""
        own = {FILE: self.file, DATA: self.data_ms, JOB: self.job_ms}
        return (*(need for need, wanted in own.items() if wanted), *self.providers)

    def may_wait(self, need: str) -> bool:
        """Whether a queue may take this need. "" stands for the whole request."""
        if not self.later_s or (self.file and need in ("", FILE)):
            return False
        return not self.later_only or need in self.later_only


class Provider(Document, frozen=True, kw_only=True):
    name: Name
    work_ms: Milliseconds = 100
    at_once: Annotated[int, Meta(ge=1, le=500)] = 100
    optional: bool = False
    charges: Demand = UNSET


class Objectives(Document, frozen=True, kw_only=True):
    p99_ms: Annotated[int, Meta(ge=1, le=5_000)] = 1_000
    availability_percent: Percent = 99.0
    no_lost_writes: bool = True
    no_duplicates: Demand = UNSET
    no_split_brain: Demand = UNSET
    no_partial_writes: Demand = UNSET


class Incident(Document, frozen=True, kw_only=True):
    """`of` names a type of component or a provider. `for_s` 0: until the scenario ends.
    With `one_machine`, `slow` strikes a single machine, as `crash` and `fail` always do.
    """

    what: Literal[
        "spike", "flood", "slow", "crash", "fail", "dead-zone", "dead-region",
        "cut-leader", "cut-zone", "cut-region",
    ]  # fmt: skip
    at_s: Seconds = 2
    for_s: Seconds = 0
    times: Annotated[int, Meta(ge=2, le=50)] = 2
    rise_s: Seconds = 0
    of: str = ""
    users: Annotated[int, Meta(ge=1, le=HOSTILE_USERS_MAX)] | UnsetType = UNSET
    one_machine: Demand = UNSET

    @property
    def strikes_one(self) -> bool:
        return self.what in ("crash", "fail") or (self.what == "slow" and bool(self.one_machine))


class Scenario(Document, frozen=True, kw_only=True):
    """Some seconds of the busiest hour in which something happens. It may have other objectives.
    With `grace_s`, only requests that begin later count, and a late answer counts as a failure.
    """

    name: Name
    title: Title = ""
    hidden: bool = True
    seconds: Annotated[int, Meta(ge=4, le=60)] = 12
    incidents: Annotated[tuple[Incident, ...], Meta(max_length=6)] = ()
    p99_ms: Annotated[int, Meta(ge=1, le=5_000)] | None = None
    availability_percent: Percent | None = None
    recovery_s: Annotated[int, Meta(ge=1, le=60)] | None = None
    hours_per_month: Annotated[int, Meta(ge=0, le=MONTH_HOURS)] | None = None
    grace_s: Annotated[int, Meta(ge=1, le=60)] | UnsetType = UNSET

    def __post_init__(self) -> None:
        if any(incident.at_s >= self.seconds for incident in self.incidents):
            raise ValueError(f"{self.name} ends after {self.seconds} s, before an incident begins")
        if self.recovery_s and self.recovered_s() >= self.seconds:
            raise ValueError(f"{self.name} ends after {self.seconds} s, before recovery_s is over")
        if self.grace_s and self.grace_s >= self.seconds:
            raise ValueError(f"{self.name} ends after {self.seconds} s, before grace_s is over")

    def recovered_s(self) -> int:
        """From this second on, the brief's own availability applies again."""
        if self.recovery_s is None:
            return self.seconds
        return max((one.at_s for one in self.incidents), default=0) + self.recovery_s

    def billed_hours(self) -> int:
        """The hours of a month that are like this scenario. A second stands for an hour."""
        if self.hours_per_month is not None:
            return self.hours_per_month
        return self.seconds * any(one.what in ("spike", "flood") for one in self.incidents)


class Brief(Document, frozen=True, kw_only=True):
    slug: Id = "own"
    title: Title
    story: Text = ""
    not_judged: Text | UnsetType = UNSET
    scale: Annotated[int, Meta(ge=1, le=10_000)] = 1
    sample: Annotated[int, Meta(ge=1, le=1_000)] = 1
    users: Annotated[tuple[Crowd, ...], Meta(min_length=1, max_length=6)]
    requests: Annotated[tuple[RequestKind, ...], Meta(min_length=1, max_length=6)]
    providers: Annotated[tuple[Provider, ...], Meta(max_length=4)] = ()
    keep_days: Annotated[int, Meta(ge=1, le=3650)] = 365
    objectives: Objectives = Objectives()
    budget_dollars: Annotated[int, Meta(ge=1, le=10**9)]
    days: Annotated[tuple[Scenario, ...], Meta(max_length=SCENARIOS_MAX)] = ()
    aims_incidents: Demand = UNSET
    marks_strictly: Demand = UNSET
    seeds: Seeds | UnsetType = UNSET  # the judge plays these in place of its usual three
    chapter: Chapter | UnsetType = UNSET

    def __post_init__(self) -> None:
        providers = [provider.name for provider in self.providers]
        for names in (
            [crowd.region for crowd in self.users],
            [ALL, READS, WRITES, RESOLVE, *(kind.name for kind in self.requests)],
            [DATA, FILE, JOB, "none", *COMPONENT_TYPES, *providers],
            [ORDINARY, *(scenario.name for scenario in self.days)],
        ):
            if twice := [name for name in names if names.count(name) > 1]:
                raise ValueError(f"The name {twice[0]!r} is taken. Use each name once")
        for kind in self.requests:
            for name in kind.providers:
                check_among(f"A provider of {kind.name}", name, providers)
        if any(one.charges for one in self.providers) and not self.objectives.no_duplicates:
            raise ValueError("A provider has charges, so the objectives need no_duplicates: true")
        if self.objectives.no_partial_writes:
            self._check_charges()
        for scenario in self.days:
            for incident in scenario.incidents:
                if incident.what in ("slow", "crash", "fail"):
                    known = [*providers, *(part for part in COMPONENT_TYPES if part != "people")]
                    check_among(f"In the scenario {scenario.name}, `of`", incident.of, known)
        if sum(scenario.billed_hours() for scenario in self.days) > MONTH_HOURS:
            raise ValueError(
                f"The scenarios have more hours_per_month than the {MONTH_HOURS} of a month"
            )
        if self.chapter:
            names = [ORDINARY, *(scenario.name for scenario in self.days)]
            check_among("The chapter's `trouble`", self.chapter.trouble, names)
        self._check_load()

    def _check_charges(self) -> None:
        charging = {one.name for one in self.providers if one.charges}
        stored = (kind for kind in self.requests if kind.writes and kind.data_ms)
        if not charging or any(charging - set(kind.providers) for kind in stored):
            raise ValueError(
                "With no_partial_writes, a provider needs charges, and every write to a database "
                "must call it"
            )

    def _check_load(self) -> None:
        peak = sum(crowd.peak_per_s for crowd in self.users)
        loads = [(peak, HOURS)]
        for scenario in self.days:
            times = sum(one.times for one in scenario.incidents if one.what in ("spike", "flood"))
            loads.append((peak * max(1, times), scenario.seconds))
        rate, total = max(loads)[0], sum(rate * seconds for rate, seconds in loads)
        if rate > RATE_PER_S_MAX or total > REQUESTS_MAX:
            raise ValueError(
                f"The scenarios have up to {rate:,} requests per second and {total:,} in all; the "
                f"limits are {RATE_PER_S_MAX:,} and {REQUESTS_MAX:,}. Lower peak_per_s and raise "
                "scale or sample"
            )

    def requests_each(self) -> int:
        """How many requests of the whole system a simulated one stands for."""
        return self.scale * self.sample

    def public(self) -> Brief:
        """What a browser may get."""
        return msgspec.structs.replace(self, days=tuple(d for d in self.days if not d.hidden))

    def without_words(self) -> Brief:
        """Only what decides a verdict: no title, no story and no chapter."""
        days = tuple(msgspec.structs.replace(day, title="") for day in self.days)
        return msgspec.structs.replace(
            self, title="", story="", not_judged=UNSET, days=days, chapter=UNSET
        )

    def busiest_hour(self) -> int:
        return max(range(HOURS), key=lambda h: sum(c.peak_per_s * c.percent(h) for c in self.users))
