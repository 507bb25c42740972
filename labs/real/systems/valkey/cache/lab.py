"""The lab on Valkey as a cache."""

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import replace
from typing import Any

from labs.engine.definition import Action, Arg
from labs.engine.figures import Control, Figure, Number, button, choice
from labs.engine.goals import Challenge
from labs.engine.settings import Setting, Shared
from labs.real.actions import action
from labs.real.definition import RealLab, Twin
from labs.real.journal import nodes
from labs.real.systems.valkey import declarations, servers, wire
from labs.real.systems.valkey.cache import system
from labs.real.systems.valkey.cache.scripts import SCRIPTS
from labs.real.systems.valkey.cli import ValkeyCli
from labs.real.systems.valkey.declarations import at, note_goal

NOTES: dict[str, dict[str, Any]] = {
    "out_of_memory": {"text": "With {policy}, the full cache refuses writes", "mark": "OOM"},
    "evicting": {"text": "With {policy}, the full cache evicts keys"},
    "expiring": {"text": "Keys have begun to expire"},
    "scanned": {"text": "With {policy}, at least {kept} of the top 10 stayed during the scan"},
    "measured": {"quiet": True},
}

FREE, EVICTION, TTL = declarations.scenarios(
    free=("An empty cache", "The client reads products, and the cache has its default policy."),
    eviction=("Three policies", "The cache fills up, and a scan runs under LRU and under LFU."),
    ttl=("Keys with a TTL", "A volatile policy finds nothing to evict until the keys have a TTL."),
)
POLICY = Setting(
    "policy",
    "Eviction policy",
    "noeviction",
    choices=system.POLICIES,
    live=Shared("policy", "policy"),
)
VOLATILE = {"policy": "volatile-lru"}


def setting(
    name: str, label: str, run: Callable[..., Awaitable[None]], choices: Iterable[str]
) -> Action:
    values = tuple(choices)
    arg = Arg(name=name, type="choice", label=label, choices=values, default=values[0])
    return action(name, f"Set {label}", run, f"{label} was set to {{{name}}}", args=(arg,))


ACTIONS = (
    setting("policy", "maxmemory-policy", system.Cache.set_policy, system.POLICIES),
    setting("memory", "maxmemory", system.Cache.set_memory, system.MEMORIES),
    setting("ttl", "TTL", system.Cache.set_ttl, system.TTLS),
    action("scan", "Scan all products", system.Cache.scan, "An export reads every product once"),
)


def control(name: str, label: str, options: dict[str, str]) -> Control:
    return choice(name, label, options, next(iter(options)), action=name, arg=name)


HITS = Number(name="hits", label="Hit ratio", source="field", of="hit_percent", unit="%")
REFUSED = Number(
    name="refused", label="Refused writes", source="field", of="refused", unit="/s", most=0
)
TOP = Number(name="top", label="Top 10 cached", source="field", of="bestsellers")
KEPT = Number(name="kept", label="Fewest in last scan", trend=False)
WITH_TTL = Number(name="volatile", label="Keys with a TTL", source="field", of="volatile")


def figure(*examples: str, **fields: Any) -> Figure:
    return Figure(
        picture="valkey-cache",
        alt="The cache's memory, which of 200 products it holds, and the latest hits and misses.",
        scenario="free",
        status="none",
        show={"examples": [*examples, "INFO stats"]},
        **fields,
    )


FIGURES = (
    figure(
        *("OBJECT FREQ product:1", "OBJECT IDLETIME product:1"),
        name="eviction",
        numbers=(REFUSED, TOP, KEPT),
        title="Eviction policies",
        task="Find a policy that keeps the ten most popular products, even during a scan.",
        controls=(
            POLICY.control(
                label="Policy",
                options=[one for one in system.POLICIES if "volatile" not in one],
                restarts=False,
            ),
            button("export", "Scan all products", "scan"),
        ),
    ),
    figure(
        *("FLUSHALL", "TTL product:1"),
        name="ttl",
        numbers=(HITS, REFUSED, WITH_TTL),
        title="TTLs and the hit ratio",
        task="The policy is volatile-lru. Make the cache accept writes without changing that.",
        parameters=VOLATILE,
        controls=(
            control("ttl", "TTL", {"none": "None", "60s": "60 s", "5s": "5 s", "1s": "1 s"}),
            control("memory", "maxmemory", {one: f"{one[0]} MB" for one in system.MEMORIES}),
        ),
    ),
)

CHALLENGES = (
    Challenge(
        name="survive-a-scan",
        title="Survive a scan",
        brief="With 2 MB and no refused write, keep 9 of the top 10 products throughout a scan.",
        goal=note_goal(
            "scanned",
            lambda scan: scan["is_tight"] and scan["kept"] >= 9,
            "With {policy}, {kept} of the top 10 products stayed in the cache",
        ),
        hints=(
            "A scan reads each product recently, but only once.",
            "Valkey counts accesses only while an LFU policy is set, so give it time to learn.",
        ),
        scenario="free",
        solution=(at(0, "policy", policy="allkeys-lfu"), at(25, "scan")),
    ),
    Challenge(
        name="miss-with-room-to-spare",
        title="Miss with room to spare",
        brief="Hold the hit ratio below 60 % for 4 seconds, although the cache is not full.",
        goal=note_goal(
            "measured",
            lambda window: window["hits"] < 60 and window["only_expires"],
            "The hit ratio was {hits} %, and no key was evicted or refused",
        ),
        hints=("Eviction is not the only way in which a key leaves the cache.",),
        scenario="free",
        solution=(at(0, "ttl", ttl="1s"), at(1, "console", node="cache", line="FLUSHALL")),
    ),
)

LAB = RealLab(
    slug="valkey-cache",
    title="Real Valkey as a cache",
    summary="A real cache with too little memory. Compare eviction policies and TTLs by hit ratio.",
    lessons=("8.9",),
    programs=(servers.VALKEY,),
    system=system.Cache,
    constants={
        "products": len(system.PRODUCTS),
        "bestsellers": len(system.BESTSELLERS),
        "reads_per_s": round(system.READS_PER_TICK / system.TICK_S),
        "reads_shown": system.READS_SHOWN,
        "scan_width": system.SCANS_PER_TICK,
    },
    setup=lambda parameters: nodes(
        {system.SERVER: system.FIRST_STATE}, {servers.CLIENT: system.FIRST_CLIENT}
    ),
    settings=(POLICY,),
    actions=ACTIONS,
    consoles=(declarations.console(ValkeyCli, system.Cache),),
    messages=wire.MESSAGES,
    notes=NOTES | declarations.CONSOLE_NOTES,
    scenarios=(FREE, EVICTION, replace(TTL, parameters=VOLATILE)),
    scripts=SCRIPTS,
    challenges=CHALLENGES,
    figures=FIGURES,
    demonstrations={one.name: one.name for one in FIGURES},
    twins=(
        Twin(lab="caching", figure="shelf", scenario="eviction"),
        Twin(lab="caching", figure="eviction", scenario="eviction"),
    ),
)
