"""The lab on Valkey with Sentinel."""

from typing import Any

from labs.engine.figures import Figure, Number, Option
from labs.engine.goals import Challenge
from labs.real.definition import RealLab, Twin
from labs.real.journal import nodes
from labs.real.systems.valkey import declarations, servers, wire
from labs.real.systems.valkey.declarations import at, buttons, note_goal, switch
from labs.real.systems.valkey.durability import Durability
from labs.real.systems.valkey.sentinel import system
from labs.real.systems.valkey.sentinel.scripts import SCRIPTS

NOTES: dict[str, dict[str, Any]] = {
    "suspected": {"text": "The Sentinel on {node} gets no reply from the primary (+sdown)"},
    "agreed_down": {"text": "The Sentinel on {node} has a quorum for the failure (+odown)"},
    "elected": {"text": "The Sentinel on {node} was elected to carry out the failover"},
    "tilted": {"text": "The Sentinel on {node} saw its clock jump, so it will not act for 30 s"},
    "promoted": {"text": "{node} was promoted to primary", "mark": "promoted"},
    "demoted": {"text": "{node} became a replica of {primary}", "mark": "demoted"},
    "rerouted": {"text": "The client now writes to {node}"},
    "write_refused": {"text": "{node} refused {key} with {code}"},
    "unconfirmed": {"text": "{node} stored {key}, but WAIT found no replica that has it"},
    "writing_again": {"text": "{node} acknowledged a write, after an outage of {seconds} s"},
    "writes_lost": {"text": "The primary {node} lacks {count} of the acknowledged writes"},
    "nothing_lost": {"text": "{node} has every write that {old} acknowledged"},
    "discarded": {"text": "{node} copied the primary, and discarded {count} of its own writes"},
}

SCENARIOS = declarations.scenarios(
    free=("A healthy primary", "The client writes, and nothing else happens until you act."),
    lost_writes=("Lost writes", "The primary is cut off, and keeps acknowledging writes."),
    min_replicas=("Fewer lost writes", "The same cut, without and with min-replicas-to-write."),
    wait=("No lost writes", "The primary is cut off while the client confirms writes with WAIT."),
    failover=("A failover", "The primary is killed, and later comes back as a replica."),
    stopped_replica=("A stopped replica", "A write waits for two replicas, and then for one."),
    stale_replica=("A stale replica", "A replica is cut off, and still answers reads."),
)

MIN_REPLICAS, MIN_REPLICAS_TOGGLE = switch(
    "min_replicas",
    "min-replicas-to-write 1",
    system.Sentinel.require_a_replica,
    "A primary refuses writes unless a replica has reported to it in the last 2 seconds.",
)
WAIT, WAIT_TOGGLE = switch(
    "wait",
    f"WAIT 1 {system.WAIT_MS}",
    system.Sentinel.wait_for_a_replica,
    "The client counts a write as acknowledged only when a replica has it too.",
)

PRIMARIES = Number(
    name="primaries", label="Primaries", source="picture", of="primaries", most=1, trend=False
)
OUTAGE = Number(
    name="outage", label="Last outage", source="field", of="outage_s", unit="s", trend=False
)
CUT = buttons(
    Option(label="Cut off the primary", action="partition", args={"nodes": ["primary"]}),
    declarations.HEAL,
)
KILL = buttons(
    Option(label="Kill the primary", action="crash", args={"node": "primary"}),
    declarations.RESTART_ALL,
)


def figure(*examples: str, **fields: Any) -> Figure:
    return Figure(
        picture="valkey-sentinel",
        alt="A client's latest orders, and below them the orders that each of three servers has.",
        scenario="free",
        numbers=(PRIMARIES, declarations.LOST, OUTAGE),
        show={"examples": [*examples, "INFO replication"]},
        **fields,
    )


FIGURES = (
    figure(
        "GET order:5",
        name="lost-writes",
        title="Writes during a failover",
        task="Cut off the primary. What becomes of the orders that it goes on acknowledging?",
        controls=(CUT, MIN_REPLICAS_TOGGLE),
    ),
    figure(
        *("SET price 20", "WAIT 2 1000"),
        name="wait",
        title="Waiting for a replica",
        task="Let the client confirm each write with WAIT, and then cut off the primary.",
        controls=(CUT, WAIT_TOGGLE),
    ),
    figure(
        "SENTINEL GET-PRIMARY-ADDR-BY-NAME shop",
        name="failover",
        title="An automatic failover",
        task="Kill the primary. For how long can the client not write?",
        controls=(KILL,),
    ),
)

CHALLENGES = (
    Challenge(
        name="lose-despite-min-replicas",
        title="Slip past min-replicas-to-write",
        brief="Lose a write that was acknowledged while min-replicas-to-write was on.",
        goal=note_goal(
            "writes_lost",
            lambda loss: loss["guarded"],
            "{node} lacks {guarded} of the writes that min-replicas-to-write let through",
        ),
        hints=("The primary checks when a replica last reported, and not whether it has a write.",),
        scenario="free",
        solution=(at(0, "min_replicas", state="on"), at(2, "partition", nodes=["primary"])),
    ),
    Challenge(
        name="fail-over-without-loss",
        title="Fail over without a loss",
        brief="Have the primary replaced while it keeps running, and lose no acknowledged write. "
        "SENTINEL FAILOVER does not count.",
        goal=note_goal(
            "nothing_lost",
            lambda failover: failover["old_runs"] and not failover["forced"],
            "{node} replaced {old}, and has every acknowledged write",
        ),
        hints=("The client decides when a write counts as acknowledged.",),
        scenario="free",
        solution=(at(0, "wait", state="on"), at(2, "partition", nodes=["primary"])),
    ),
    Challenge(
        name="lose-despite-wait",
        title="Lose what a replica confirmed",
        brief="Lose a write that a replica had confirmed with WAIT.",
        goal=note_goal(
            "writes_lost",
            lambda loss: loss["confirmed"],
            "{node} lacks {confirmed} of the writes that a replica had confirmed",
        ),
        hints=(
            "These servers keep their data only in memory.",
            "The Sentinels need 5 seconds to notice a failure. What if the primary is back sooner?",
        ),
        scenario="free",
        solution=(
            at(0, "wait", state="on"),
            at(4, "crash", node="primary"),
            at(4.5, "restart_all"),
        ),
    ),
)

LAB = RealLab(
    slug="valkey-sentinel",
    title="Real Valkey with Sentinel",
    summary="A real primary with two replicas. Force a failover, and count the writes it loses.",
    lessons=("8.3", "8.6"),
    programs=(servers.VALKEY,),
    system=system.Sentinel,
    rows={"client.orders": list[system.ShownOrder]},
    constants={"orders_shown": system.ORDERS_SHOWN},
    setup=lambda parameters: nodes(
        dict.fromkeys(system.MACHINES, system.FIRST_STATE), {servers.CLIENT: system.FIRST_CLIENT}
    ),
    actions=(MIN_REPLICAS, WAIT),
    consoles=(declarations.console(system.SentinelCli, system.Sentinel),),
    selectors={"primary": system.primaries, "replica": system.replicas},
    messages=wire.MESSAGES,
    notes=NOTES | declarations.CONSOLE_NOTES,
    invariants=(Durability,),
    scenarios=SCENARIOS,
    scripts=SCRIPTS,
    challenges=CHALLENGES,
    figures=FIGURES,
    demonstrations={"lost-writes": "min-replicas", "wait": "wait", "failover": "failover"},
    twins=(
        Twin(lab="replication", figure="acknowledgements", scenario="stopped-replica"),
        Twin(lab="replication", figure="partition", scenario="stale-replica"),
    ),
)
