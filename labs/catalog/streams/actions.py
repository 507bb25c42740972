"""What a student can ask of the phones and the readers."""

from functools import partial
from typing import Any

from labs.catalog.streams import repair
from labs.catalog.streams.ledger import TODAY
from labs.catalog.streams.log import EVENTS_MAX
from labs.catalog.streams.messages import ACCOUNTS, BATCH, STREAM, TOTALS
from labs.catalog.streams.projection import STARTS
from labs.catalog.streams.stream import UPDATE
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg, step
from labs.engine.faults import CHAOS, DISK_FAULTS, LINK_FAULTS, PROCESS_FAULTS, named
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.clients.rounds import make_move


def ask(id: str, method: str, simulation: Simulation, args: dict[str, Any]) -> str:
    """Call a method of a running node. The method says in words what it did."""
    process = simulation.processes.get(id)
    if process is None:
        return f"Nothing done: this run has no node “{id}”. Choose other consumers in the setup"
    if process.status != UP:
        return f"Nothing done: {id} is not running"
    said: list[str] = []
    handler = getattr(process.node, method)
    simulation.call(process, lambda: said.append(handler(**args, ctx=process.context)))
    return said[0] if said else f"{id} failed"


def tunnel(simulation: Simulation, args: dict[str, Any]) -> str:
    return ask(args["phone"], "enter_tunnel", simulation, {"seconds": args["seconds"]})


def request(id: str, method: str, title: str, help: str, *args: Arg) -> Action:
    apply = partial(ask, id, method)
    return Action(
        name=method, title=title, help=help, args=args, apply=apply, fault=False, shows=True
    )


def choose_day(simulation: Simulation, day: str) -> str:
    return ask(TOTALS, "choose_day", simulation, {"day": day})


def set_receipts(simulation: Simulation, state: str) -> str:
    return ask(TOTALS, "set_receipts", simulation, {"state": state})


def replay_week(simulation: Simulation) -> str:
    return ask(TOTALS, "replay_week", simulation, {})


ACTIONS = (
    Action(
        name="tunnel",
        title="Enter a tunnel",
        help="The phone goes on paying, and sends its payments when the tunnel ends.",
        apply=tunnel,
        args=(
            choice_arg("phone", "Phone", ACCOUNTS),
            int_arg("seconds", "For", 8, 1, 60, "s"),
        ),
        shows=True,
    ),
    request(
        TOTALS,
        "look_back",
        "Travel in time",
        "Calculate the balances after an earlier event.",
        int_arg("event", "After event", 2, 1, EVENTS_MAX),
    ),
    request(
        TOTALS,
        "rebuild",
        "Rebuild the balances",
        "Replay the log from the newest snapshot, or delete the snapshots and replay all of it.",
        choice_arg("start", "From the", STARTS),
    ),
    request(STREAM, "recount", "Replay the stream", "Count today's events again."),
    request(BATCH, "run_batch", "Run the batch job", "Start it now, before its usual time."),
    *PROCESS_FAULTS,
    # The log has no second copy, so nothing could repair a wiped disk.
    *named(DISK_FAULTS, "power_loss"),
    *LINK_FAULTS,
    *CHAOS,
    make_move(
        repair.TOPIC,
        "Choose where a replay starts",
        choose_day,
        choice_arg("day", "Day", repair.DAYS),
    ),
    make_move(
        repair.TOPIC,
        "Turn e-mails on or off",
        set_receipts,
        choice_arg("state", "E-mails", ("off", "on")),
    ),
    make_move(repair.TOPIC, "Replay Ana's week", replay_week),
)


STEPS = (
    step("rebuild", "Replay the log", "rebuild", start="beginning"),
    step("tunnel", "Send Ana into a tunnel", "tunnel", phone="Ana", seconds=8),
    step("run-batch", "Run the batch job", "run_batch"),
    step("look-back", "Show the balances after event 2", "look_back", event=2),
    step("last-week", "Show the balances at the end of last week", "look_back", event=TODAY),
    step("stop-totals", "Stop the projection", "crash", node=TOTALS),
    step("restart-all", "Start all stopped nodes", "restart_all"),
    step("deploy-fix", "Deploy the correct code", "deploy", code="correct"),
    step("from-snapshot", "Rebuild from the newest snapshot", "rebuild", start="snapshot"),
    step("wait-longer", "Allow for delays of 8 s", "set_allowance", ms=8000),
    step("correct-late", "Let late events correct the result", "handle_late", policy=UPDATE),
    step("recount", "Replay the stream", "recount"),
    step("replay-week", "Replay Ana's week", "replay_week"),
)
