"""What a student can do: choose settings, connect, manage certificates and keys, and steal data."""

from dataclasses import replace
from functools import partial
from typing import Any

from labs.catalog.crypto.at_rest import Database
from labs.catalog.crypto.certificates import LIFETIME_DAYS
from labs.catalog.crypto.shop import (
    ACCOUNTS,
    ALICE,
    APP,
    AUTHORITY,
    CRACKER,
    DATABASE,
    KMS,
    MALLORY,
    SHOP,
)
from labs.catalog.crypto.tls import Party
from labs.engine import faults
from labs.engine.definition import Action, step
from labs.engine.simulation import Simulation
from labs.parts.access import act

type Args = dict[str, Any]
WAIT_DAYS = LIFETIME_DAYS + 10


def connect(id: str, words: str, simulation: Simulation, args: Args) -> str:
    return words if act(simulation, id, "connect") else f"Nothing done: {id} is not running"


def wait(simulation: Simulation, args: Args) -> str:
    for process in simulation.processes.values():
        if isinstance(process.node, Party):
            process.node.disk.day += WAIT_DAYS
            simulation.observe(process)
    return f"{WAIT_DAYS} days have passed"


def renew(simulation: Simulation, args: Args) -> str:
    process = simulation.processes[SHOP]
    disk = process.node.disk
    disk.serial, disk.issued_day = disk.serial + 1, disk.day
    simulation.observe(process)
    return f"The shop has a new key, and certificate {disk.serial} for it"


def revoke(simulation: Simulation, args: Args) -> str:
    serial = len(simulation.processes[AUTHORITY].node.disk.revoked) + 1
    if serial > simulation.processes[SHOP].node.disk.serial:
        return "Nothing done: all certificates of the shop are revoked"
    if not act(simulation, AUTHORITY, "revoke", serial):
        return "Nothing done: the CA is not running"
    return f"The CA revoked certificate {serial}"


def steal(simulation: Simulation, args: Args) -> str:
    if act(simulation, CRACKER, "steal", simulation.processes[ACCOUNTS].node.disk.table):
        return "Mallory has a copy of the password table, and begins to guess"
    return "Nothing done: her GPU is not running"


def steal_data(what: str, simulation: Simulation, args: Args) -> str:
    database, app = (simulation.processes[id].node for id in (DATABASE, APP))
    assert isinstance(database, Database)
    rows, credential, words = {
        "drive": (database.sectors(), 0, "the database's drive"),
        "dump": (database.dump(), 0, "a dump of the database"),
        "credentials": ((), app.disk.credential, "the app's access to the database and the KMS"),
    }[what]
    if act(simulation, MALLORY, "steal", what, rows, credential):
        return f"Mallory has {words}"
    return "Nothing done: Mallory is not running"


def rotate(simulation: Simulation, args: Args) -> str:
    if act(simulation, KMS, "rotate"):
        return "The KMS has a new master key"
    return "Nothing done: the KMS is not running"


def revoke_access(simulation: Simulation, args: Args) -> str:
    for id in (KMS, APP):
        process = simulation.processes[id]
        process.node.disk.credential += 1
        simulation.sync(process)
    return "The KMS rejects the old credential, and the app is deployed with a new one"


def only_in(topic: str, *actions: Action) -> tuple[Action, ...]:
    """The other topic lacks the nodes on which they act."""

    def apply(action: Action, simulation: Simulation, args: Args) -> str:
        if simulation.parameters["topic"] != topic:
            return "Nothing done: this action belongs to another scenario"
        return action.apply(simulation, args)

    return tuple(replace(one, topic=topic, apply=partial(apply, one)) for one in actions)


IN_TRANSIT = only_in(
    "transit",
    Action(
        name="connect",
        title="Buy a ticket as Alice",
        apply=partial(connect, ALICE, "Alice connects to the shop"),
        fault=False,
    ),
    Action(
        name="pose",
        title="Pose as Alice",
        apply=partial(connect, MALLORY, "Mallory connects to the shop"),
        help="Mallory opens a connection of her own, and orders in Alice's name.",
    ),
    Action(name="wait", title=f"Let {WAIT_DAYS} days pass", apply=wait),
    Action(
        name="renew",
        title="Renew the certificate",
        apply=renew,
        fault=False,
        help=f"The shop gets a new key, and a certificate for {LIFETIME_DAYS} days.",
    ),
    Action(
        name="revoke",
        title="Revoke a certificate",
        apply=revoke,
        fault=False,
        help="The CA revokes the shop's oldest certificate that is not yet revoked.",
    ),
    Action(name="steal", title="Steal the password table", apply=steal),
)
AT_REST = only_in(
    "rest",
    *(
        Action(name=f"steal_{what}", title=title, apply=partial(steal_data, what))
        for what, title in (
            ("drive", "Steal the database's drive"),
            ("dump", "Steal a dump of the database"),
            ("credentials", "Steal the app's credentials"),
        )
    ),
    Action(
        name="rotate",
        title="Rotate the master key",
        apply=rotate,
        fault=False,
        help="The data keys are encrypted again with a new master key.",
    ),
    Action(
        name="revoke_access",
        title="Revoke the app's KMS credential",
        apply=revoke_access,
        fault=False,
        help="The app gets a new credential, so a stolen one is useless.",
    ),
)
ACTIONS = (
    *IN_TRANSIT,
    *AT_REST,
    *faults.PROCESS_FAULTS,
    *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "mend_link", "heal"),
)
STEPS = (
    step("intercept", "Intercept as Mallory", "set_attack", value="intercept"),
    step("validate", "Validate certificates", "set_validation", value="on"),
    step("steal", "Steal the password table", "steal"),
    step("wait", f"Let {WAIT_DAYS} days pass", "wait"),
    step("renew", "Renew the certificate", "renew"),
    step("revoke", "Revoke the certificate", "revoke"),
    step("steal-access", "Steal the app's access", "steal_credentials"),
    step("revoke-access", "Revoke the app's access", "revoke_access"),
)
