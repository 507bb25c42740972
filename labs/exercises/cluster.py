"""The lab in which one source meets one case: the student's nodes, services and clients."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from labs.engine.definition import Lab, Scenario, Setup
from labs.engine.node import Context, Node
from labs.exercises import actions
from labs.exercises.cases import Case, names
from labs.exercises.clients import ClientConfig
from labs.exercises.fast_forward import FAST_FORWARD, TIMERS_PER_HOUR
from labs.exercises.history import History, Witness
from labs.exercises.key_value_stores import KeyValueStore, choose_link, list_named_stores
from labs.exercises.monitors import monitor
from labs.exercises.storms import Storm, StormDetector
from labs.exercises.tapped import Tapped
from labs.sandbox.jail.errors import ProcessorLimit, WallLimit
from labs.sandbox.student.library.messages import STORES
from labs.sandbox.student.limits import WORK_MAX
from labs.sandbox.student.messages import LOOKS, Message
from labs.sandbox.student.node import NOTES, StudentConfig, StudentNode
from labs.sandbox.student.programs import Source
from labs.sandbox.student.protocol import Crash, InvalidSyntax

if TYPE_CHECKING:
    from labs.exercises.definition import Exercise

# Is called before every step of a node with the most inputs that it handles, and may end the run.
Guard = Callable[[History, int], None]

TOPOLOGY = {
    "role": "role",
    "badge": "{badge}",
    "roles": {
        "node": {"tone": "follower", "shape": "circle", "word": "node"},
        "follower": {"tone": "follower", "shape": "circle", "word": "follower"},
        "candidate": {"tone": "candidate", "shape": "diamond", "word": "candidate"},
        "leader": {"tone": "leader", "shape": "crowned", "word": "leader"},
        "service": {"tone": "client", "shape": "square", "word": "service"},
    },
}
LOG = {
    "panel": "log",
    "title": "Log",
    "entries": "entries",
    "first": "first",
    "commit": "committed",
}
PANELS: tuple[dict[str, Any], ...] = (
    {"panel": "operations", "title": "Operations"},
    {"panel": "output", "title": "Output"},
    {
        "panel": "rows",
        "title": "State",
        "rows": "shown",
        "columns": ["Name", "Value"],
        "empty": "This node shows nothing.",
        "text": "A node shows values with node.show(name=value).",
    },
    {"panel": "space-time", "title": "Space-time"},
    {"panel": "events", "title": "Events"},
    {"panel": "checks", "title": "Checks"},
)
TIME_LIMITS = (ProcessorLimit, WallLimit)


class WatchedNode(StudentNode, Tapped):
    """A student's node whose crashes and messages are written into the history."""

    def __init__(
        self, config: StudentConfig, exercise: Exercise, guard: Guard, storms: StormDetector | None
    ) -> None:
        super().__init__(config)
        self.exercise, self.guard, self.storms = exercise, guard, storms
        self.cause: Message | None = None  # of the next step
        self.sent_to_nodes: list[Message] = []  # in this step

    def on_message(self, src: str, body: Message, ctx: Context) -> None:
        self.cause = body
        super().on_message(src, body, ctx)

    def step(self, ctx: Context, kind: str, *arguments: Any) -> None:
        witness = Witness(ctx)
        witness.history.nodes = self.config.nodes
        self.guard(witness.history, TIMERS_PER_HOUR if kind == "run_alone" else 1)
        cause, self.cause, self.sent_to_nodes = self.cause, None, []
        seq_before, flights = witness.simulation.seq, witness.simulation.flights
        try:
            super().step(ctx, kind, *arguments)
            if self.storms and cause:
                self.storms.check_step(cause, self.sent_to_nodes, flights.values())
        except Crash as crash:
            fields: dict[str, Any] = {"error": str(crash)}
            if isinstance(crash, Storm):
                fields["storm"] = True
            if "EndlessLoop" in str(crash) or isinstance(crash.__cause__, TIME_LIMITS):
                fields["timeout"] = True
            if isinstance(crash, InvalidSyntax):
                fields |= {"line": crash.line, "listing": crash.listing}
            witness.history.crashes.append(witness.next_event("failed", fields))
            raise
        self.show_taps(witness.simulation, seq_before)

    def hint(self, hints: tuple[str, ...], ctx: Context) -> None:
        known, life = Witness(ctx).history.hints, f"{ctx.me} {self.disk.lives}"
        if hints or life in known:
            known[life] = hints

    def send(self, dest: str, body: Message, ctx: Context) -> None:
        witness = Witness(ctx)
        if dest in self.config.nodes:
            self.sent_to_nodes.append(body)
        if dest in self.config.nodes or dest in self.exercise.services or dest in STORES:
            witness.history.messages += 1
        if body.type in self.exercise.overheard:
            fields = {"type": body.type, "dest": dest, "body": body.read(), "life": self.disk.lives}
            witness.history.facts.append(witness.next_event("sent", fields))
        super().send(dest, body, ctx)


def lab_of(
    exercise: Exercise,
    source: Source,
    case: Case,
    *,
    watching: bool = True,
    guard: Guard = lambda history, inputs: None,
    storms: StormDetector | None = None,
    work_max: int = WORK_MAX,
) -> Lab:
    """`watching`: the rules are asked all the time. No process starts before the run does."""
    ids = names("n", case.nodes)
    calls = sorted(case.calls, key=lambda call: call.at_us)
    clients = sorted({*names("c", 3), *(call.client for call in calls)})
    functions = {function.name: function for function in exercise.functions}
    stores = list_named_stores(source) if exercise.key_value_stores else []
    config = StudentConfig(
        source=source,
        nodes=ids,
        reachable=(*ids, *exercise.services, *stores, *clients),
        disk_bytes_max=exercise.disk_bytes_max,
        work_max=work_max,
        shows_log=LOG in exercise.panels,
        topology=exercise.topology,
    )

    def client(id: str) -> Node:
        own = [call for call in calls if call.client == id]
        return exercise.client(
            ClientConfig(
                calls=tuple(call for call in own if not call.cue),
                cued=tuple(call for call in own if call.cue),
                functions=functions,
                nodes=ids,
                timeout_us=exercise.timeout_us,
            )
        )

    def setup(parameters: Mapping[str, Any]) -> Setup:
        nodes: dict[str, Node] = {id: WatchedNode(config, exercise, guard, storms) for id in ids}
        nodes |= {id: make() for id, make in exercise.services.items()}
        nodes |= {id: KeyValueStore() for id in stores}
        link = partial(choose_link, exercise.link) if stores else exercise.link
        return Setup(nodes=nodes | {id: client(id) for id in clients}, link=link)

    asking = (actions.asking(function) for function in exercise.functions if function.by_hand)
    faults = (*actions.FAULTS, FAST_FORWARD, *exercise.actions)
    return Lab(
        slug=f"exercise-{exercise.slug}",
        title=exercise.title,
        version=exercise.version,
        summary=exercise.summary,
        brief=exercise.brief,
        lessons=exercise.lessons,
        parameters=(),
        scenarios=(Scenario(name="run", title="Exercise", why="", seed=case.seed, speed=0.25),),
        actions=(*asking, *map(actions.recorded, faults)),
        selectors={**actions.SELECTORS, **exercise.selectors},
        steps=(),
        invariants=tuple(monitor(rule, watching) for rule in exercise.all_rules),
        messages=LOOKS,
        notes={**NOTES, **exercise.notes},
        labels={"msg_id": "number", "shown": "state", "badge": "label", "all_clients": "clients"},
        topology=TOPOLOGY,
        panels=(*PANELS, *exercise.panels),
        setup=setup,
    )
