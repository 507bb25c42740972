"""What a question can ask of a run, and the tables from which the answer follows."""

from labs.catalog.replication import mistakes
from labs.catalog.replication.cluster import any_server, leader, servers
from labs.catalog.replication.config import NO_LEADER
from labs.catalog.replication.invariants import why_lost
from labs.catalog.replication.messages import Reply, Request
from labs.catalog.replication.rows import Row
from labs.engine.events import MessageEvent, OperationEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed
from labs.engine.process import UP
from labs.engine.simulation import Simulation

NOTHING, ERROR = "no picture", "an error"


def operations(moment: Moment, f: str) -> list[OperationEvent]:
    events = (event for event in moment.events if isinstance(event, OperationEvent))
    return [event for event in events if event.f == f and event.key == "picture"]


def confirmed(moment: Moment) -> list[Row]:
    """The pictures that members were told are saved, in that order."""
    bodies = (event.body for event in moment.events if isinstance(event, MessageEvent))
    rows = {one.id: one.row for one in bodies if isinstance(one, Reply) and one.result == "done"}
    return [rows[one.operation] for one in operations(moment, "write") if one.type == "ok"]


def pictures(moment: Moment) -> tuple[str, ...]:
    return (*sorted({one.value for one in operations(moment, "write")}), NOTHING)


def reached_from(id: str, simulation: Simulation) -> list[str]:
    links = simulation.network.links
    others = (one for one in simulation.servers if one != id)
    running = (one for one in others if simulation.processes[one].status == UP)
    return [one for one in running if not (links[id][one].cut or links[one][id].cut)]


def show_copies(moment: Moment) -> Table:
    simulation, rows = moment.simulation, []
    for id, node in servers(simulation).items():
        row, status = node.row("picture"), simulation.processes[id].status
        reaches = listed(reached_from(id, simulation) if status == UP else [])
        rows.append((id, status, row.value or NOTHING, str(row.version.number), reaches))
    columns = ("Server", "State", "Picture", "Version", "Reaches")
    return Table(title="The replicas", columns=columns, rows=tuple(rows))


def show_saved(moment: Moment) -> Table:
    rows = tuple(
        (str(row.value), row.version.source, str(row.version.number)) for row in confirmed(moment)
    )
    return Table(title="Acknowledged writes", columns=("Picture", "Server", "Version"), rows=rows)


def lost_writes(moment: Moment) -> Measured:
    simulation = moment.simulation
    if not (leading := leader(simulation)):
        raise Unclear("No single server leads at this moment.")
    lost = [str(row.value) for row in confirmed(moment) if why_lost(row, simulation)]
    has = f"never got {listed(lost)}" if lost else "got every acknowledged write"
    return Measured(
        value=str(len(lost)),
        why=f"{leading[0]} leads now, and it {has}.",
        mistakes=tuple(mistakes.explain_lost_writes(len(confirmed(moment)), len(lost))),
    )


def settled_picture(moment: Moment) -> Measured:
    nodes = servers(moment.simulation)
    row, *others = (
        nodes[id].row("picture") for id in any_server(moment.simulation).preference_list
    )
    if not row.value or any(other != row for other in others):
        raise Unclear("The replicas do not agree on a picture at this moment.")
    why = f"All replicas kept {row.value} from {row.version.source}, version {row.version.number}."
    return Measured(
        value=row.value,
        why=why,
        options=pictures(moment),
        mistakes=tuple(mistakes.explain_settled_picture(confirmed(moment), row, NOTHING)),
    )


def quorum_read(moment: Moment) -> Measured:
    """The links and the policy must still be as they were during the read."""
    simulation, reads = moment.simulation, operations(moment, "read")
    if simulation.parameters["design"] != NO_LEADER or not reads or reads[-1].type == "invoke":
        raise Unclear("No quorum read has just ended.")
    read, server = reads[-1], any_server(simulation)
    sent = (event for event in moment.events if isinstance(event, MessageEvent))
    at = next(e.dst for e in sent if isinstance(e.body, Request) and e.body.id == read.operation)
    r = server.policy.r
    heard = [id for id in (at, *reached_from(at, simulation)) if id in server.preference_list]
    if len(heard) > r and heard[:r] != [at]:
        raise Unclear("Chance decides which replicas answer first.")
    value = (read.value or NOTHING) if read.type == "ok" else ERROR
    last_written = {row.version.source: row for row in confirmed(moment)}  # before any read repair
    copies = (node.row("picture") for node in servers(simulation).values())
    candidates = {value, *(row.value or NOTHING for row in (*last_written.values(), *copies))}
    why = f"With R = {r}, {at} had the answer of {listed(heard[:r])}. So it returned {value}."
    return Measured(
        value=value,
        why=why,
        options=(*sorted(candidates - {ERROR}), ERROR),
        mistakes=tuple(
            mistakes.explain_quorum_read(candidates, confirmed(moment), heard, r, ERROR)
        ),
    )


MEASURES = (
    Measure(
        "lost-writes",
        "How many acknowledged writes are lost?",
        "number",
        lost_writes,
        unit="writes",
    ),
    Measure(
        "settled-picture",
        "Which picture do all replicas have in the end?",
        "choice",
        settled_picture,
    ),
    Measure("quorum-read", "What does the read return?", "choice", quorum_read),
)
GIVENS = (
    Given("copies", "The replicas", show_copies),
    Given("saved", "Acknowledged writes", show_saved),
)
