"""Works out an outcome as a student would, from the values that the question shows.

This is not the key, which comes from the runs. It finds shops without simulating each one, rules
out those that would need more than a rough calculation, and supplies the explanation.
"""

from labs.catalog.studio.customers.outcomes import (
    FAIL,
    FINE,
    LOST,
    SLOW,
    TWICE,
    Outcome,
    combine_fates,
)
from labs.catalog.studio.customers.shops import (
    KINDS,
    ORDER,
    PAGE,
    TIMEOUT_MS,
    WORK_MS,
    Fault,
    Kinds,
    Shop,
)
from labs.catalog.studio.palette import MAJORITY, OPERATOR, THREADS_PER_CORE
from labs.engine.measures import Unclear

# Anything between the two values of a pair is too close to call.
SPARE_LOAD, OVERLOAD = 0.65, 1.8
FAST_MS, LATE_MS = 300, 800
IN_TIME, TIMED_OUT = 0.4, 2  # a call's mean duration, as a multiple of its timeout
STEP_MS_MAX = 150  # a longer step of a fast request would often take twice its mean


def name_kinds(kinds: Kinds) -> str:
    return " and ".join(f"{kind}s" for kind in kinds)


def is_beyond(value: float, low: float, high: float) -> bool:
    if low < value < high:
        raise Unclear("A load or a duration is too close to its limit.")
    return value >= high


class Reasoning:
    """Follows both kinds of request through the shop. Raises Unclear."""

    def __init__(self, shop: Shop, fault: Fault) -> None:
        self.shop, self.fault = shop, fault
        self.rates = {kind: rate * self.scale("rush") for kind, rate in shop.rates.items()}
        self.took_ms = dict.fromkeys(KINDS, WORK_MS)
        self.failed: set[str] = set()
        self.harm = ""
        self.steps: list[str] = []
        self.machines = len(shop.machine_zones.replace(fault.zone, ""))
        self.reach_shop()
        if self.machines:
            self.reach_data()
            self.reach_provider()
            self.count_threads()
        fates = {kind: self.find_fate(kind) for kind in KINDS}
        self.outcome: Outcome = combine_fates(fates, self.harm)

    def scale(self, fault: str) -> int:
        return self.fault.times if self.fault.name == fault else 1

    def note(self, step: str, failing: Kinds = ()) -> None:
        self.steps.append(step)
        self.failed.update(failing)

    def wait(self, kinds: Kinds, mean_ms: int, timeout_ms: int = TIMEOUT_MS) -> bool:
        """Adds a call to these requests, and returns whether it times out."""
        is_late = is_beyond(mean_ms / timeout_ms, IN_TIME, TIMED_OUT)
        if not is_late:
            is_beyond(mean_ms, STEP_MS_MAX, LATE_MS)
        for kind in kinds:
            self.took_ms[kind] += timeout_ms if is_late else mean_ms
        return is_late

    def find_fate(self, kind: str) -> str:
        if kind in self.failed:
            return FAIL
        if self.took_ms[kind] > TIMEOUT_MS - FAST_MS:
            raise Unclear("The customer's own timeout is too close.")
        return SLOW if is_beyond(self.took_ms[kind], FAST_MS, LATE_MS) else FINE

    def reach_shop(self) -> None:
        fault = self.fault.name
        if not self.machines:
            self.note("Shop has no machine left.", KINDS)
        elif fault == "dead zone":
            self.note(f"Shop keeps {self.machines} of its {self.shop.machines} machines.")
        elif fault == "dead machine" and self.shop.has_checks:
            self.note("The health checks find the dead machine, so it gets no more requests.")
        elif fault in ("dead machine", "errors"):
            self.note("The load balancer keeps sending half of the requests to the broken machine.")
            for kind, (attempts, timeout_ms) in self.shop.retries.items():
                if attempts == 1:
                    self.note(f"It does not retry {kind}s.", (kind,))
                elif fault == "errors":
                    self.note(f"It retries {kind}s at once on the other machine.")
                else:
                    self.took_ms[kind] += timeout_ms
                    self.note(f"It retries {kind}s on the other machine after {timeout_ms:,} ms.")

    def reach_data(self) -> None:
        shop, fault = self.shop, self.fault
        uncached: Kinds = KINDS
        if shop.has_cache and (fault.name == "dead cache" or fault.zone == shop.cache_zone):
            self.note("With Cache gone, every page needs its database.")
        elif shop.has_cache:
            self.note("Pages come from Cache, and need no database.")
            uncached = (ORDER,)
        if kinds := tuple(kind for kind in uncached if kind in shop.stored):
            self.reach_database(kinds)
        else:
            self.note("So no request reaches Database.")
        if kinds := tuple(kind for kind in uncached if kind in shop.stored_apart):
            self.note(f"Second database serves the {name_kinds(kinds)}.")
            if fault.zone == shop.second_zone:
                self.lose(kinds, "Its only machine is gone.")
            else:
                self.load("Second database", kinds, 1, 1)

    def lose(self, kinds: Kinds, step: str) -> None:
        self.note(step, kinds)
        self.wait(kinds, 2 * TIMEOUT_MS)

    def reach_database(self, kinds: Kinds) -> None:
        shop, fault = self.shop, self.fault
        left = len(shop.replica_zones.replace(fault.zone, "")) - (fault.name == "dead leader")
        if not left:
            self.lose(kinds, f"Database has no machine left for the {name_kinds(kinds)}.")
            return
        if fault.name in ("dead leader", "partition", "dead zone") and not self.keep_leader(left):
            if PAGE not in kinds or not (shop.reads_followers or shop.has_cache):
                self.lose(kinds, f"The {name_kinds(kinds)} need a leader.")
                return
            if not shop.reads_followers or (shop.failover == MAJORITY and left <= shop.followers):
                raise Unclear("It depends on where Shop sends a read if no replica is healthy.")
            self.note("Pages need no leader, because followers answer them.")
            if ORDER in kinds:
                self.lose((ORDER,), "Orders do need one.")
            kinds = (PAGE,)
        self.load(
            "Database", kinds, left if shop.reads_followers else 1, self.scale("slow database")
        )

    def keep_leader(self, left: int) -> bool:
        """Whether the database has a leader after the fault, with so many replicas `left`."""
        shop, is_cut = self.shop, self.fault.name == "partition"
        if shop.failover == MAJORITY:
            votes, voters = left - is_cut + shop.witnesses, shop.followers + 1 + shop.witnesses
            has_majority = 2 * votes > voters
            verdict = "a majority, so it has a leader" if has_majority else "no majority"
            self.note(f"Database has {votes} of its {voters} votes together, which is {verdict}.")
            return has_majority
        if shop.failover == OPERATOR:
            fate = "the leader goes on alone" if is_cut else "Database has no leader"
            self.note(f"No follower takes over without the operator, so {fate}.")
            return is_cut
        self.note("A follower of Database takes over when it no longer hears the leader.")
        if ORDER in shop.stored and is_cut:
            self.harm = LOST
            self.note("The old leader goes on confirming orders, which the new one never gets.")
        elif ORDER in shop.stored and not shop.is_synchronous:
            self.harm = LOST
            self.note("It lacks the last orders, which were confirmed before they were copied.")
        elif ORDER in shop.stored:
            self.note("It has every confirmed order, because replication was synchronous.")
        return True

    def load(self, name: str, kinds: Kinds, readers: int, times: int) -> None:
        """The leader is the busiest machine: it has all orders, and its share of the pages."""
        work_ms = {kind: self.shop.data_ms[kind] * times for kind in kinds}
        sharers = {PAGE: readers, ORDER: 1}
        needed = sum(self.rates[kind] * work_ms[kind] / 1000 / sharers[kind] for kind in kinds)
        cores = self.shop.database_cores
        machine = f"the leader of {name}" if name == "Database" and self.shop.followers else name
        step = f"The {name_kinds(kinds)} need {needed:.1f} cores in {machine}, which has {cores}."
        if is_beyond(needed / cores, SPARE_LOAD, OVERLOAD):
            if PAGE in kinds and readers > 2:
                raise Unclear("Only few of the pages may reach the overloaded machine.")
            self.lose(kinds, f"{step} Its queue grows until they time out.")
            return
        if times > 1 or self.fault.name in ("rush", "dead cache"):
            self.note(step)
        for kind in kinds:
            if self.wait((kind,), work_ms[kind]):
                raise Unclear("The database's work alone exceeds the timeout.")
            if times > 1:
                self.note(f"Each {kind} takes {work_ms[kind]:,} ms there.")

    def reach_provider(self) -> None:
        shop, is_queued = self.shop, self.shop.payment == "queued"
        if not shop.provider:
            return
        if self.fault.name == "dead queue":
            if shop.has_outbox:
                self.note("An order is confirmed once it is stored. Its job waits in the outbox.")
            else:
                self.lose((ORDER,), "Without the outbox, an order waits for Queue and times out.")
            return
        callers = () if is_queued else (ORDER,) if shop.payment else shop.suggested
        mean_ms, timeout_ms = (
            shop.provider_ms * self.scale("slow provider"),
            shop.provider_timeout_ms,
        )
        is_dead = self.fault.name == "dead provider"
        is_late = self.wait(callers, 2 * timeout_ms if is_dead else mean_ms, timeout_ms)
        who = "Only the workers" if is_queued else f"The {name_kinds(callers)}"
        how = f"until the timeout of {timeout_ms:,} ms" if is_late else f"for {mean_ms:,} ms"
        self.note(f"{who} wait for {shop.provider}, {how}.")
        if is_late and is_queued and shop.has_key:
            self.note("Queue delivers the job again, but Payment recognises its key.")
        elif is_late and is_queued:
            self.harm = TWICE
            self.note("Queue delivers the job again, and without a key Payment charges again.")
        elif is_late and shop.has_fallback:
            self.note("Then the fallback answers without suggestions.")
        elif is_late:
            self.note("Then they fail, because they have no fallback.", callers)

    def count_threads(self) -> None:
        """By Little's law. The shop's cores always have room."""
        if len(self.failed) == len(KINDS):
            return
        needed = sum(self.rates[kind] * self.took_ms[kind] for kind in KINDS) / 1000
        threads = self.machines * self.shop.cores * THREADS_PER_CORE
        step = f"The waiting requests need about {needed:.0f} threads, and Shop has {threads}"
        if is_beyond(needed / threads, SPARE_LOAD, OVERLOAD):
            self.note(f"{step}, so it refuses pages and orders alike.", KINDS)
        elif self.shop.provider and needed > threads / 4:
            self.note(f"{step}.")
