"""Causes in too much load: for a component, for a rate limiter, or for the workers of a queue."""

from collections.abc import Iterator

from labs.catalog.studio.brief import HOSTILE_USERS, JOB
from labs.catalog.studio.design import Component
from labs.catalog.studio.palette import COMPUTE, CORES, KEYS_PER_CORE
from labs.catalog.studio.stores import Queue
from labs.catalog.studio.wiring import Task
from labs.engine import limits
from labs.engine.faults import words
from labs.studio import edits
from labs.studio.causes.components import as_fleet, complete, with_cdn, with_queue
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect, more_capacity, raised, with_settings

USER_LIMIT = 2  # requests a second, which no real user exceeds
USER_BURST = 2  # requests that one may send together
STRICTEST = {"requests": 1, "burst": USER_BURST}  # against many hostile users
KEYS_MAX = CORES["small"] * KEYS_PER_CORE


def _limit(gateway: Component) -> str:
    return f"its limit is {gateway['requests']:,} for each {gateway['per']}"


def _by_user(gateway: Component, text: str) -> Suspect:
    remedy = f"a limit of {USER_LIMIT} for each user"
    return with_settings(gateway, text, remedy, per="user", requests=USER_LIMIT)


def limiters(run: Evidence) -> Iterator[Suspect]:
    for gateway in run.of_type("gateway"):
        if run.stats.reasons.get(f"over the limit at {gateway.id}"):
            if gateway["per"] == "user" and gateway["burst"] < USER_BURST:
                text = f"{gateway.title} refused real users who sent two requests in a row."
                yield with_settings(gateway, text, f"a burst of {USER_BURST}", burst=USER_BURST)
            text = f"{gateway.title} refused real users, because {_limit(gateway)}."
            yield _by_user(gateway, text)
            yield from raised(gateway, "requests", text, "a limit of {}")


def flood(run: Evidence) -> Iterator[Suspect]:
    is_harmed = run.result.late_jobs or any(map(run.is_overloaded, run.components))
    if not (run.happens("flood") and is_harmed):
        return
    gateways = run.of_type("gateway")
    bots = max(one.users or HOSTILE_USERS for one in run.stats.scenario.incidents)
    for gateway in gateways:
        if gateway["per"] != "user" or gateway["requests"] > USER_LIMIT:
            text = f"{gateway.title} let the flood through, because {_limit(gateway)}."
            yield _by_user(gateway, text)
        is_loose = gateway["requests"] > 1 or gateway["burst"] > USER_BURST
        if gateway["per"] == "user" and bots > HOSTILE_USERS and is_loose:
            text = (
                f"{gateway.title} let {bots:,} hostile users send {bots * gateway['requests']:,} "
                f"requests per second, after a burst of {bots * gateway['burst']:,}."
            )
            yield with_settings(gateway, text, "a stricter limit", **STRICTEST)
    guarded = {id for gateway in gateways for id in run.wiring.downstream(gateway.id)}
    for wire in run.wires:
        source, target = run.ends(wire)
        is_entry = target.part in COMPUTE and source.part not in (*COMPUTE, "queue", "workers")
        if is_entry and target.id not in guarded:
            limiter = edits.beside(run.design, "gateway", target.region, source)
            limit = STRICTEST if bots > HOSTILE_USERS else {"requests": USER_LIMIT}
            change = edits.insert(run.design, limiter.having(**limit), [wire])
            text = f"The whole flood reached {target.title}, because no rate limiter protects it."
            symptom = f"The whole flood reached {target.title}."
            yield Suspect(target.id, text, "a rate limiter in front of it", change, symptom)


def find_uncached_reads(run: Evidence) -> Iterator[Suspect]:
    """Suspects a struggling database if most of its work is reads that a small cache can hold."""
    kinds = run.wiring.brief.requests
    cacheable = [kind for kind in kinds if kind.stale_s and kind.data_ms and kind.keys <= KEYS_MAX]
    saved_ms, total_ms = (
        sum(kind.share * kind.data_ms for kind in group) for group in (cacheable, kinds)
    )
    is_at_edge = run.of_type("cdn") and all(kind.public for kind in cacheable)
    if run.of_type("cache") or is_at_edge or 2 * saved_ms <= total_ms:
        return
    names = words([f"“{kind.name}”" for kind in cacheable])
    for wire in run.wires:
        source, database = run.ends(wire)
        if source.part not in COMPUTE or database.role != "database":
            continue
        is_overloaded = run.is_overloaded(database) or run.holds_up(database, source)
        if is_overloaded or run.longest_work_ms(database) > run.limit_ms:
            state = "overloaded" if is_overloaded else "slow"
            text = (
                f"{database.title} was {state}, and it answers {names} again and again, although "
                "the brief allows a stale answer."
            )
            cache = edits.beside(run.design, "cache", source.region, source)
            cache = cache.having(ttl_s=max(cache["ttl_s"], *(kind.stale_s for kind in cacheable)))
            change = edits.insert(run.design, cache, [wire])
            symptom = f"{database.title} was {state}, and most of its work was for {names}."
            yield Suspect(database.id, text, "a cache in front of it", change, symptom)


def find_short_ttls(run: Evidence) -> Iterator[Suspect]:
    stale_s = max(kind.stale_s if kind.data_ms else 0 for kind in run.wiring.brief.requests)
    aside = dict.fromkeys(cache.id for cache, _ in run.wiring.list_lookups())
    beside = [(run.wiring.components[id], one) for id in aside for one in run.of_type("database")]
    for cache, database in (*map(run.ends, run.wires), *beside):
        is_short = cache.role == "cache" and cache["ttl_s"] < stale_s
        if (
            is_short
            and database.role == "database"
            and run.longest_work_ms(database) > run.limit_ms
        ):
            text = (
                f"Misses waited for {database.title}, and {cache.title} keeps an answer for only "
                f"{cache['ttl_s']:,} s."
            )
            yield with_settings(cache, text, f"a time to live of {stale_s:,} s", ttl_s=stale_s)


def overloads(run: Evidence) -> Iterator[Suspect]:
    for component in run.components:
        if component.role != "provider" and run.is_overloaded(component):
            waited_ms, shed = run.longest_wait_ms(component), run.shed(component)
            symptoms = {
                f"requests queued there for up to {waited_ms:,} ms": waited_ms,
                f"it refused {shed:,} requests": shed,
            }
            seen = ", and ".join(one for one in symptoms if symptoms[one])
            text = f"{component.title} was overloaded: {seen}.{own_jobs(run, component)}"
            yield from relieve(run, component, text)


def find_near_overloads(run: Evidence) -> Iterator[Suspect]:
    """Short queues can be enough to miss a p99, or to run into a timeout elsewhere."""
    for component in run.list_busy():
        if not (run.is_overloaded(component) or run.is_queued(component)):
            text = (
                f"{component.title} was nearly overloaded: it reached {run.peaks[component.id]} % "
                f"utilisation, and requests queued there for up to "
                f"{run.longest_wait_ms(component):,} ms.{own_jobs(run, component)}"
            )
            yield from relieve(run, component, text)


def find_severe_overloads(run: Evidence) -> Iterator[Suspect]:
    """More and larger machines at once are seldom good advice, but they can prove an overload."""
    suspects = (*overloads(run), *find_near_overloads(run))
    for id, text in dict.fromkeys((one.culprit, one.text) for one in suspects):
        component = run.wiring.components[id]
        if any(setting.name == "size" for setting in component.type.settings):
            name, remedy, factors = component.type.remedies[0]
            large, remedy = component.having(size="large"), f"{remedy} of the size large"
            for suspect in raised(large, name, text, remedy, factors[-1]):
                yield complete(run, suspect)


def relieve(run: Evidence, component: Component, text: str) -> Iterator[Suspect]:
    """A component that takes the load away comes before more of the one that has it."""
    if own_jobs(run, component):
        yield with_queue(run, component, text)
    if component.part in COMPUTE:
        kinds = run.wiring.brief.requests
        public = [kind for kind in kinds if kind.public and not kind.must_reach_service]
        saved_ms, total_ms = (sum(k.share * k.work_ms for k in group) for group in (public, kinds))
        if 4 * saved_ms > total_ms:
            yield from with_cdn(run, component.id, text)
    is_replicated = component.role == "database" and component["replicas"] == 1
    if is_replicated and run.happens("crash") and run.happens("spike"):
        yield with_settings(component, text, "a second follower", replicas=2)
    if component.part == "service" and run.happens("spike"):
        yield as_fleet(run, component, text)
    for suspect in more_capacity(component, text):
        yield complete(run, suspect)


def own_jobs(run: Evidence, component: Component) -> str:
    """A sentence if a service does jobs that the brief would let wait."""
    kinds = [
        f"“{task.kind.name}”"
        for one, task in run.wiring.visits()
        if one.id == component.id and component.part in COMPUTE and not task.need
        if task.kind.job_ms and task.kind.may_wait(JOB)
        if Task(task.kind, JOB) not in run.wiring.steps(component, task)
    ]
    return f" It does the job of each {words(kinds)} itself, without a queue." if kinds else ""


def late_jobs(run: Evidence) -> Iterator[Suspect]:
    for queue in run.of_type("queue"):
        [server] = run.servers[queue.id]
        if not (isinstance(server, Queue) and server.late(limits.RUN_US_MAX)):
            continue
        downstream = run.wiring.downstream(queue.id)[1:]
        for one in run.components:
            if one.id in downstream and run.longest_wait_ms(one) > run.longest_work_ms(one) // 4:
                text = f"{one.title} could not keep up with {queue.title}."
                yield from (complete(run, suspect) for suspect in more_capacity(one, text))
        text = f"{queue.title} hands out only {queue['at_once']:,} at once, so its jobs piled up."
        for times in (2, 8):
            yield from raised(queue, "at_once", text, "{} at once", times)
