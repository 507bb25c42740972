"""The lab on Valkey Cluster."""

from functools import partial
from typing import Any

from labs.engine.definition import Arg
from labs.engine.faults import NODE
from labs.engine.figures import Figure, Number, Option
from labs.engine.goals import Challenge
from labs.real.actions import action
from labs.real.definition import RealLab, Twin
from labs.real.journal import nodes
from labs.real.systems.valkey import declarations, servers, wire
from labs.real.systems.valkey.cluster import system
from labs.real.systems.valkey.cluster.scripts import SCRIPTS
from labs.real.systems.valkey.cluster.slots import HOT_KEY, HOT_SLOT, ITEMS, SERVERS, SHARDS, SLOTS
from labs.real.systems.valkey.declarations import at, buttons, note_goal, switch
from labs.real.systems.valkey.durability import Durability

NOTES: dict[str, dict[str, Any]] = {
    "migrating": {"text": "{node} began to migrate slot {slot} to {to}"},
    "slot_moved": {"text": "{node} took over slot {slot} from {source}", "mark": "slot moved"},
    "ask": {"text": "{node} answered ASK: this key of slot {slot} is already on {to}"},
    "moved": {"text": "{node} answered MOVED: slot {slot} belongs to {to}"},
    "marked_failed": {"text": "{node} has a majority for the failure of {failed}"},
    "promoted": {"text": "{node} was elected primary in epoch {epoch}", "mark": "promoted"},
    "cluster_down": {"text": "{node} considers the cluster down, and refuses all keys"},
    "write_lost": {"text": "{node} has {key} = {found}, although {value} was acknowledged"},
    "keys_set": {"quiet": True},
}

SCENARIOS = declarations.scenarios(
    free=("A healthy cluster", "The client runs, and nothing else happens until you act."),
    reshard=("Resharding", "A slot moves to another shard and back while the client uses it."),
    hot_key=("A hot key", "One key gets most reads. Its slot moves, and then replicas help."),
    lost_shard=("The loss of a shard", "Both servers of a shard are killed, one after the other."),
    lost_writes=("Lost writes", "A primary is cut off, and acknowledges writes for a while."),
)

MOVE_SLOT = action(
    "move_slot",
    "Move a slot here",
    system.ValkeyCluster.move_slot,
    "Slot {slot} is to move to the shard of {node}",
    args=(NODE, Arg(name="slot", type="int", label="Slot", default=HOT_SLOT, max=SLOTS - 1)),
    target="node",
    when=("up",),
    help="Migrate the keys of one slot to this server's shard, one after the other.",
)
HOT, HOT_TOGGLE = switch(
    "hot_key", "Hot key", system.ValkeyCluster.heat, "The client reads one key again and again."
)
REPLICA_READS, REPLICA_READS_TOGGLE = switch(
    "replica_reads",
    "Read from replicas",
    system.ValkeyCluster.read_replicas,
    "The client sends every second read to a replica, after READONLY.",
)
COVERAGE, COVERAGE_TOGGLE = switch(
    "full_coverage",
    "Require full coverage",
    system.ValkeyCluster.require_coverage,
    "With cluster-require-full-coverage, no shard serves while any slot has no primary.",
    start="on",
)

FAILED = Number(
    name="failed",
    label="Failed requests",
    source="operations",
    of="failed_percent",
    unit="%",
    span_s=2,
    most=0,
)
BUSIEST = Number(
    name="busiest",
    label="Busiest server",
    source="field",
    of="rate",
    combine="max",
    unit="reads/s",
    most=10,
)


def redirections(name: str) -> Number:
    label = f"{name.upper()} to the client, last 10 s"
    return Number(name=f"{name}_replies", label=label, source="notes", of=name, span_s=10)


def move_to(shard: str) -> Option:
    args = {"node": f"primary-{shard}", "slot": HOT_SLOT}
    return Option(label=f"Move slot {HOT_SLOT} to {shard.upper()}", action="move_slot", args=args)


def figure(*examples: str, **fields: Any) -> Figure:
    return Figure(
        picture="valkey-cluster",
        alt="A client, three shards of two servers each, and the hash slots that each shard owns.",
        scenario="free",
        show={
            "examples": [*examples, f"GET {HOT_KEY}", "CLUSTER NODES"],
            "hot_slot": HOT_SLOT,
            "rate_most": BUSIEST.most,
        },
        **fields,
    )


FIGURES = (
    figure(
        *("SET price 20", "CLUSTER KEYSLOT price"),
        name="reshard",
        title="Moving a slot",
        task="Move a slot while the client uses its keys. Does any request fail?",
        controls=(buttons(move_to("b"), move_to("a")),),
        numbers=(redirections("ask"), redirections("moved"), FAILED),
    ),
    figure(
        name="hot-key",
        title="A hot key",
        task="Let one key get most of the reads. How can you relieve its server?",
        controls=(HOT_TOGGLE, buttons(move_to("b")), REPLICA_READS_TOGGLE),
        numbers=(BUSIEST, FAILED),
    ),
    figure(
        "CLUSTER INFO",
        name="lost-shard",
        title="The loss of a shard",
        task="Kill the primary of shard C, and then its successor. Which requests fail?",
        controls=(
            buttons(
                Option(label="Kill the primary of C", action="crash", args={"node": "primary-c"}),
                declarations.RESTART_ALL,
            ),
            COVERAGE_TOGGLE,
        ),
        numbers=(FAILED, declarations.LOST),
    ),
)

CHALLENGES = (
    Challenge(
        name="three-keys-at-once",
        title="Three keys, one command",
        brief="Set three different keys with a single MSET.",
        goal=note_goal(
            "keys_set",
            lambda command: command["count"] >= 3,
            "{node} set {count} keys at once, because all of them are in slot {slot}",
        ),
        hints=(
            "All keys of a command must be in the same slot.",
            "If a key contains {braces}, only the text between them is hashed.",
        ),
        scenario="free",
        solution=(at(0, "console", node="a1", line="MSET {price}:a 1 {price}:b 2 {price}:c 3"),),
    ),
    Challenge(
        name="get-an-ask",
        title="Catch a slot on the move",
        brief="Make a server answer one of your own console commands with ASK.",
        goal=note_goal(
            "command_refused",
            lambda reply: reply["code"] == "ASK",
            "{node} answered your {command} with ASK",
        ),
        hints=(
            "Only the old owner of a migrating slot answers ASK, and only for a key that it lacks.",
            "A migration takes a few seconds, so type the command before you start it.",
        ),
        scenario="free",
        solution=(
            at(0, "move_slot", node="b1", slot=HOT_SLOT),
            at(3, "console", node="a1", line=f"GET {HOT_KEY}0"),
        ),
    ),
    Challenge(
        name="lose-a-write",
        title="Lose an acknowledged write",
        brief="Make the client read an older value from a primary than the one that it wrote.",
        goal=note_goal(
            "write_lost", lambda loss: True, "{node} has {key} = {found} instead of {value}"
        ),
        hints=("A primary that is cut off goes on serving until its node timeout has passed.",),
        scenario="free",
        solution=(at(0, "partition", nodes=["primary-a"]),),
    ),
)

LAB = RealLab(
    slug="valkey-cluster",
    title="Real Valkey Cluster",
    summary="Six real servers share 16,384 hash slots. Move a slot under load, and lose a shard.",
    lessons=("8.3",),
    programs=(servers.VALKEY,),
    system=system.ValkeyCluster,
    rows={
        "ranges": list[system.SlotRange],
        "migrating": list[system.Move],
        "importing": list[system.Move],
        "keys": list[system.KeyCount],
    },
    constants={"shards": tuple(SHARDS), "cart_items": ITEMS},
    setup=lambda parameters: nodes(
        dict.fromkeys(SERVERS, system.FIRST_STATE), {servers.CLIENT: system.FIRST_CLIENT}
    ),
    actions=(MOVE_SLOT, HOT, REPLICA_READS, COVERAGE),
    consoles=(declarations.console(system.ClusterCli, system.ValkeyCluster),),
    selectors={f"primary-{shard}": partial(system.primary_of, shard) for shard in SHARDS},
    messages=wire.MESSAGES,
    notes=NOTES | declarations.CONSOLE_NOTES,
    invariants=(Durability,),
    scenarios=SCENARIOS,
    scripts=SCRIPTS,
    challenges=CHALLENGES,
    figures=FIGURES,
    demonstrations={one.name: one.name for one in FIGURES},
    twins=(
        Twin(lab="sharding", figure="fame", scenario="hot-key"),
        Twin(lab="sharding", figure="hot-key", scenario="hot-key"),
        Twin(lab="sharding", figure="boundary", scenario="reshard"),
        Twin(lab="sharding", figure="split", scenario="reshard"),
    ),
)
