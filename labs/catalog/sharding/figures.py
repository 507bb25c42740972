"""Few enough keys to see where each one lives, and which of them move."""

from dataclasses import replace
from typing import Any

from labs.catalog.sharding.boundaries import FIRST_BOUNDARIES, describe_boundary
from labs.catalog.sharding.experiments.growth import FIRST_POSITION, RING_SIZE
from labs.catalog.sharding.experiments.handover import NEVER, describe_pause
from labs.catalog.sharding.placement.ranges import LETTERS
from labs.catalog.sharding.settings import POPULARITY, RATE, SCHEME, VIRTUAL_NODES
from labs.engine.figures import Control, Figure, Number, button, choice, readout, slider, toggle


def load(*rates: int) -> Control:
    stops = {rate: f"{rate} requests/s" for rate in rates}
    return RATE.control("load", "Load", stops, restarts=False)


def placement(schemes: dict[str, str], start: str) -> Control:
    return SCHEME.control("scheme", "Place keys", schemes, restarts=False, start=start)


def make_boundary(name: str, label: str, number: int) -> Control:
    stops = {letters: f"cut {describe_boundary(letters)}" for letters in range(len(LETTERS) + 1)}
    start, args = FIRST_BOUNDARIES[number - 1], {"boundary": number}
    control = slider(name, label, stops, start, action="move_boundary", arg="letters", args=args)
    return control.put_in_picture()


def under_load(**fields: Any) -> Figure:
    return Figure(
        picture="shards",
        alt="A router sends each request to the queue of the shard that holds its key.",
        scenario="few-keys",
        numbers=(ERRORS, QUEUE),
        status="none",
        **fields,
    )


def regions(name: str, title: str, scheme: str, most_ms: int | None = None) -> Figure:
    return Figure(
        name=name,
        title=title,
        task="Change where the keys are stored. Once they have moved, how far do requests travel?",
        picture="geo-sharding",
        alt="Clients in three regions read keys from a server in their own or another region.",
        scenario="few-keys-far",
        parameters={"scheme": scheme},
        controls=(placement({"geo": "By region", "ring": "By hash"}, scheme),),
        numbers=(replace(MEDIAN, most=most_ms),),
        status="none",
    )


ADD = button("add", "Add a shard", "add_shard", node="spare")
ERRORS = Number(
    name="errors",
    label="Failed requests",
    source="operations",
    of="failed_percent",
    only=("read",),
    unit="%",
    most=1,
)
QUEUE = Number(
    name="queue",
    label="Longest queue",
    source="field",
    of="waiting",
    combine="max",
    only=("s1", "s2", "s3", "s4"),
    most=6,
)
MOVED = readout("moved", "Keys moved", source="field", of="keys_moved")
MEDIAN = Number(
    name="p50",
    label="Median latency",
    source="operations",
    of="p50_ms",
    only=("read",),
    unit="ms",
    span_s=0.5,
)

FIGURES = (
    under_load(
        name="alphabet",
        title="Half of the alphabet",
        task="Raise the load until a shard drops requests. Then hash the keys over all four.",
        parameters={"scheme": "range"},
        controls=(
            load(9, 12, 15, 18),
            placement({"range": "By range", "ring": "By hash"}, "range"),
        ),
    ),
    Figure(
        name="boundary",
        title="Where to cut the alphabet",
        task="Drag the boundary until every member can log in. Can you do it at rush hour too?",
        alt="A bar for each initial counts the members. Boundaries divide the bars among the "
        "shards below, and each shard shows its load and one of its members.",
        scenario="boundaries",
        controls=(
            make_boundary("boundary", "Boundary", 1),
            toggle("rush", "Rush hour", 44, 64, 44, action="rate", arg="per_s").put_in_picture(),
            make_boundary("second", "Second boundary", 2),
        ),
        numbers=(readout("busiest", "Load of the busiest shard", "%", drawn=True),),
        moments={"cut_over": "{keys} keys moved"},
        status="none",
    ),
    under_load(
        name="split",
        title="Splitting a range",
        task="Raise the load until a shard drops requests, and then split that shard.",
        parameters={"scheme": "range", "shards": 3},
        controls=(
            load(9, 12, 15, 18),
            button("cut", "Split shard 1 at G", "split", node="s1", to="s3", at="g"),
        ),
    ),
    under_load(
        name="hot-key",
        title="A hot key",
        adjustable={"shards": (4, 5)},
        task="Let most requests ask for one key. How can you relieve its shard?",
        parameters={"rate_per_s": 18, "hot_percent": 70},
        controls=(
            POPULARITY.control(
                label="Hot key",
                options={"uniform": "Off", "hot": "On"},
                kind="toggle",
                restarts=False,
            ),
            choice(
                "replicas",
                "Replicate it on",
                {1: "1 shard", 2: "2 shards", 4: "4 shards"},
                1,
                action="spread",
                arg="holders",
                args={"key": "hot"},
            ),
        ),
        show={"hot": True},
    ),
    under_load(
        name="headroom",
        title="Headroom",
        task="Three shards can serve 30 requests per second. How close to that can you go?",
        parameters={"shards": 3, "spares": 1, "rate_per_s": 15},
        controls=(load(15, 18, 21, 24, 27), ADD),
    ),
    Figure(
        name="tenth",
        title="A tenth shard",
        task="Add a tenth shard. How many keys have to move?",
        picture="rebalancing",
        alt="Ten shards with their keys. Keys that have moved to another shard are filled.",
        scenario="few-keys",
        parameters={"scheme": "modulo", "shards": 9, "spares": 1, "keys": 100, "keys_per_s": 3},
        controls=(
            SCHEME.control(
                "scheme",
                "Place keys",
                {"modulo": "Modulo", "ring": "Consistent hashing"},
                restarts=True,
            ),
            ADD,
        ),
        numbers=(MOVED,),
        status="none",
    ),
    Figure(
        name="ring",
        title="The hash ring",
        task="Add a fifth shard to the ring. Which keys move, and from which shards?",
        picture="hash-ring",
        alt="Shards and keys on a circle. Each key belongs to the next shard clockwise.",
        scenario="few-keys",
        parameters={
            "shards": 4,
            "spares": 1,
            "virtual_nodes": 1,
            "keys": 120,
            "keys_per_s": 12,
            "rate_per_s": 3,
        },
        controls=(
            VIRTUAL_NODES.control("places", "Positions per shard", (1, 2, 4, 8), kind="choice"),
            ADD,
        ),
        numbers=(MOVED, readout("donors", "Shards that gave keys")),
        status="none",
    ),
    Figure(
        name="fame",
        title="One famous cat",
        task="Tap a cat to make it famous, and drag it to the empty shard. Can you get every page "
        "to load?",
        alt="Visitors read the pages of nine cats on four shards. Each shard shows its load.",
        scenario="fame",
        numbers=(
            readout("peak", "Load of the busiest shard", "%", drawn=True),
            readout("alone", "Load of a shard with only the famous cat", "%", drawn=True),
            readout("holders", "Shards that hold the famous cat", drawn=True),
        ),
        moments={
            "make_famous": "{cat} is famous",
            "move_famous": "moved to shard {shard}",
            "copy_famous": "copy on shard {shard}",
            "drop_copy": "copy removed",
        },
        status="none",
    ),
    Figure(
        name="growth",
        title="Modulo beside a ring",
        task="Add a server, and compare how many keys move. Can you even out the ring?",
        alt="The same twenty keys are placed twice: by the remainder of their hash, and on a ring.",
        scenario="growth",
        controls=(
            toggle(
                "servers", "Add a server", 3, 4, 3, action="set_servers", arg="servers"
            ).put_in_picture(),
            slider(
                "position",
                "Position of server 3",
                {place: f"server 3 at {place}" for place in range(0, RING_SIZE + 1, 5)},
                FIRST_POSITION,
                action="place_server",
                arg="position",
            ).put_in_picture(),
            toggle(
                "virtual", "Virtual nodes", "off", "on", "off", action="spread_server", arg="state"
            ).put_in_picture(),
        ),
        numbers=(
            readout("by_modulo", "Keys moved by modulo", drawn=True),
            readout("by_ring", "Keys moved on the ring", drawn=True),
            readout("fullest", "Keys of the ring's fullest server", drawn=True),
        ),
        moments={"set_servers": "{servers} servers", "cut_over": "keys moved"},
        status="none",
    ),
    Figure(
        name="handover",
        title="Moving a shard that takes writes",
        task="Drag the shard to the other server. Can you lose no payment, and refuse only one?",
        alt="Members pay into a shard on one of two servers. Below are the plan for moving it, and "
        "the outcome of each payment during a move.",
        scenario="handover",
        controls=(
            slider(
                "pause_from",
                "Pause writes",
                {slot: describe_pause(slot) for slot in range(NEVER + 1)},
                NEVER,
                action="plan_pause",
                arg="slot",
            ).put_in_picture(),
            toggle(
                "replay", "Copy changes too", "off", "on", "off", action="plan_replay", arg="replay"
            ).put_in_picture(),
            toggle(
                "by_hand", "By hand", "off", "on", "off", action="plan_by_hand", arg="state"
            ).put_in_picture(),
        ),
        numbers=(
            readout("lost", "Payments lost", drawn=True),
            readout("refused", "Payments refused in a move that lost none", drawn=True),
        ),
        moments={
            "plan_pause": "",
            "plan_replay": "",
            "plan_by_hand": "",
            "step_by_hand": "{step}",
            "move_shard": "copy begins",
            "shard_moved": "{lost} lost, {refused} refused",
            "no-key-lost": "",
            "no-stale-read": "",
        },
        status="none",
    ),
    regions("regions", "Distance becomes latency", "geo", most_ms=50),
    replace(
        regions("geo", "Geo sharding", "ring"),
        numbers=(readout("far", "Reads across an ocean", "%", most=30),),
    ),
)
