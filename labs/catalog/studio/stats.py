"""The latency and availability of one scenario, as both live runs and the judge count them."""

import math
from collections import Counter

import msgspec

from labs.catalog.studio.brief import HOURS, ORDINARY, Brief, Objectives, Scenario
from labs.catalog.studio.load_generator import PARTIAL
from labs.engine.metrics import percentile

ORDINARY_DAY = Scenario(name=ORDINARY, title="An ordinary day", hidden=False, seconds=HOURS)
INCOMPLETE = "the answers lacked something"
LATE = "the answers came too late"
MARGIN = 1.5  # chance brings no scenario so many times the requests of its highest rate


def objectives_of(brief: Brief, scenario: Scenario) -> Objectives:
    own = {"p99_ms": scenario.p99_ms, "availability_percent": scenario.availability_percent}
    given = {name: value for name, value in own.items() if value is not None}
    return msgspec.structs.replace(brief.objectives, **given)


class ScenarioStats(msgspec.Struct):
    """`asked` and `unserved` are by kind. `answers`: milliseconds -> how many took so long.
    `recovery`: the requests that began after the scenario's time to recover, if it has one.
    """

    scenario: Scenario
    objectives: Objectives
    asked: dict[str, int] = {}
    unserved: dict[str, int] = {}
    answers: dict[int, int] = {}
    reasons: dict[str, int] = {}
    recovery: ScenarioStats | None = None

    @classmethod
    def of(cls, brief: Brief, scenario: Scenario) -> ScenarioStats:
        recovery = cls(scenario, brief.objectives) if scenario.recovery_s else None
        return cls(scenario, objectives_of(brief, scenario), recovery=recovery)

    def count(
        self, kind: str, took_us: int, outcome: str, value: str | None, began_us: int = 0
    ) -> None:
        """`began_us` counts from the start of the scenario. A partial answer counts as served only
        in a scenario with an incident.
        """
        if grace_s := self.scenario.grace_s:
            if began_us < grace_s * 10**6:
                return
            if outcome == "ok" and took_us > 1000 * self.objectives.p99_ms:
                outcome, value = "fail", LATE
        if self.recovery and began_us >= self.scenario.recovered_s() * 10**6:
            self.recovery.count(kind, took_us, outcome, value, began_us)
        self.asked[kind] = self.asked.get(kind, 0) + 1
        if outcome == "ok":
            took_ms = -(-took_us // 1000)
            self.answers[took_ms] = self.answers.get(took_ms, 0) + 1
            if value != PARTIAL or self.scenario.incidents:
                return
        reason = INCOMPLETE if outcome == "ok" else str(value)
        self.unserved[kind] = self.unserved.get(kind, 0) + 1
        self.reasons[reason] = self.reasons.get(reason, 0) + 1

    def p99_ms(self) -> int:
        return percentile(sorted(Counter(self.answers).elements()) or [0], 99)

    def availability(self) -> tuple[float, str]:
        """The percentage that was served of the kind that fared worst, and that kind."""
        shares = (
            (10_000 * (asked - self.unserved.get(kind, 0)) // asked / 100, kind)
            for kind, asked in self.asked.items()
        )
        return min(shares, default=(100.0, ""))

    def missed(self, lost: int = 0, late: int = 0, *, with_reason: bool = True) -> list[str]:
        """A sentence for each objective that is missed, with so many lost writes and late jobs.
        The reason is what people were told, which need not be the cause.
        """
        wanted, p99_ms, unserved = self.objectives, self.p99_ms(), self._unserved(with_reason)
        most_ms = wanted.p99_ms
        still = self.recovery._unserved(with_reason) if self.recovery and not unserved else ""
        sentences = {
            f"Only {unserved}": unserved,
            f"After {self.scenario.recovery_s} s to recover, still only {still}": still,
            f"The p99 was {p99_ms:,} ms, and {most_ms:,} ms are allowed.": p99_ms > most_ms,
            f"A failover lost {lost} of the acknowledged writes.": lost and wanted.no_lost_writes,
            f"The workers were too late with {late} of the jobs.": late,
        }
        return [sentence for sentence in sentences if sentences[sentence]]

    def _unserved(self, with_reason: bool) -> str:
        (served, kind), least = self.availability(), self.objectives.availability_percent
        if served >= least:
            return ""
        how = "served in time" if self.scenario.grace_s else "served"
        said = f"{served:g} % of the “{kind}” requests were {how}, and {least:g} % must be."
        reason = max(self.reasons, key=self.reasons.__getitem__)
        return f"{said} The error that users saw most often: {reason}." if with_reason else said

    def overshoot(self) -> float:
        """The p99 or the share of failures as a multiple of its limit, whichever is worse."""
        return max(
            self.p99_ms() / self.objectives.p99_ms,
            *(one._error_budgets() for one in (self, self.recovery) if one),
        )

    def _error_budgets(self) -> float:
        failed, allowed = 100 - self.availability()[0], 100 - self.objectives.availability_percent
        return failed / allowed if allowed else math.inf if failed else 0

    def is_budget_spent(self, brief: Brief) -> bool:
        """Whether more requests were slow or failed than the error budget of the whole scenario."""
        scenario, wanted = self.scenario, self.objectives
        spikes = (one for one in scenario.incidents if one.what == "spike")
        seconds = scenario.seconds + sum(
            (one.times - 1) * (one.for_s or scenario.seconds) for one in spikes
        )
        most = MARGIN * seconds * sum(crowd.peak_per_s for crowd in brief.users)
        slow = sum(count for took_ms, count in self.answers.items() if took_ms > wanted.p99_ms)
        shares = sum(kind.share for kind in brief.requests)
        may_fail = most * (100 - wanted.availability_percent) / 100 / shares
        return slow > most / 100 or any(
            self.unserved.get(kind.name, 0) > may_fail * kind.share for kind in brief.requests
        )
