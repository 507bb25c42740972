"""What a student can do: choose settings, attack as Mallory, and disable Dan's account."""

from collections.abc import Callable
from typing import Any

from labs.catalog.identity import files, logins
from labs.catalog.identity import messages as m
from labs.catalog.identity.names import ALICE, CARLA, INTERN, MAIL, MALLORY, PAYROLL, PROVIDER, SHOP
from labs.engine import faults
from labs.engine.definition import Action, step
from labs.engine.simulation import Simulation
from labs.parts.access import act

type Arguments = Callable[[Simulation], tuple[Any, ...]]


def deed(name: str, title: str, id: str, method: str, args: Arguments, words: str) -> Action:
    """The action that calls a method of one node, and is described in these `words`."""

    def apply(simulation: Simulation, _: dict[str, Any]) -> str:
        if id not in simulation.processes:
            return "Nothing done: this belongs to another scenario"
        done = act(simulation, id, method, *args(simulation))
        return words if done else f"Nothing done: {id} is not running"

    is_attack = name not in ("log_in", "disable")
    return Action(name=name, title=title, apply=apply, help=f"{words}.", fault=is_attack)


def then_read(file: files.File, after_us: int) -> Arguments:
    """Starts an attempt in which Mallory reads this file once Carla has done her part."""

    def args(simulation: Simulation) -> tuple[int]:
        id = simulation.now_us + 1
        act(simulation, INTERN, "read", id, file.name, after_us)
        return (id,)

    return args


DEEDS = (
    ("log_in", "Let Alice log in", ALICE, "log_in", lambda _: (SHOP,), "Alice logs in at the shop"),
    (
        "leak",
        "Try a leaked password",
        MALLORY,
        "present",
        lambda _: (m.Credentials(0, logins.PASSWORD), "another site's breach"),
        "Mallory tries Alice's password from another site's breach",
    ),
    (
        "copy_login",
        "Replay Alice's last login",
        MALLORY,
        "present",
        lambda simulation: (simulation.processes[ALICE].node.disk.last, "Alice's last login"),
        "Mallory repeats the credentials that Alice sent last",
    ),
    (
        "phish",
        "Send Alice to a phishing page",
        ALICE,
        "log_in",
        lambda _: (MALLORY,),
        "Alice follows a link to Mallory's page, which relays her login to the shop",
    ),
    (
        "disable",
        "Disable Dan's account",
        PROVIDER,
        "disable",
        lambda _: (),
        "Dan leaves, and his account at the identity provider is disabled",
    ),
    (
        "replay_token",
        "Replay Dan's ID token",
        PAYROLL,
        "replay",
        lambda _: (PAYROLL,),
        "Mallory presents Dan's ID token for payroll to the mail application",
    ),
    (
        "edit_token",
        "Edit and replay Dan's ID token",
        PAYROLL,
        "replay",
        lambda _: (MAIL,),
        "Mallory changes the audience of Dan's ID token to mail, and presents it there",
    ),
    (
        "share",
        "Share the customer file",
        CARLA,
        "share",
        then_read(files.CUSTOMERS, 1_000_000),
        "Carla shares the customer file with Mallory, who then opens it",
    ),
    (
        "run_game",
        "Run Mallory's game as Carla",
        CARLA,
        "run_game",
        then_read(files.NOTES, 1_800_000),
        "Carla runs a game that secretly copies the customer file into Mallory's notes",
    ),
)
ACTIONS = (
    *(deed(*one) for one in DEEDS),
    *faults.PROCESS_FAULTS,
    *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "mend_link", "heal"),
)
STEPS = (
    step("phish", "Send Alice to a phishing page", "phish"),
    step("disable", "Disable Dan's account", "disable"),
    step("run-game", "Run Mallory's game as Carla", "run_game"),
)
