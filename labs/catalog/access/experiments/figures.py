"""The figures of the experiments."""

from labs.catalog.access.experiments import intruder, permissions
from labs.engine.figures import Figure, readout, slider, toggle

UNMARKED = dict.fromkeys(("confidentiality", "containment"), "")
LOGIN = toggle("login", "Login", "off", "on", "off", action="check_logins", arg="login")
POLICIES = tuple(
    slider(
        role,
        f"{label} may read",
        permissions.POLICIES,
        permissions.PRESET[role],
        action="grant_role",
        arg="policy",
        args={"role": role},
    )
    for role, label in permissions.ROLES.items()
)
# Only three labels fit on a phone. The right one is not in the middle, as it is for the grant.
CALLERS = {name: words for name, words in intruder.CALLERS.items() if name != "none"}
DEFENCES = tuple(
    slider(name, label, stops, intruder.PRESET[name], action=action, arg=name)
    for name, label, stops, action in (
        ("encryption", "Encryption", intruder.ENCRYPTION, "encrypt"),
        ("grant", "Invoices may read", intruder.GRANTS, "guard_orders"),
        ("callers", "Database admits", CALLERS, "guard_database"),
    )
)
EXPERIMENT_FIGURES = (
    Figure(
        name="permissions",
        title="A login is not a permission",
        task="Change the last digit to read another order. Then stop every leak, but refuse no "
        "honest request.",
        alt="Your browser asks for an order. Its request and four others pass a login check and a "
        "permission check.",
        scenario=permissions.TOPIC,
        controls=tuple(control.put_in_picture() for control in (LOGIN, *POLICIES)),
        numbers=(
            readout("leaks", "Leaks", drawn=True),
            readout("locked", "Wrongly refused", drawn=True),
        ),
        moments={
            "open_order": "order {order}",
            "grant_role": "{role}: {policy}",
            "round_ended": "{leaks} leaked",
            **UNMARKED,
        },
        status="none",
    ),
    Figure(
        name="intruder",
        title="Encryption and zero trust",
        task="Listen on a wire, and steal from another server. Then stop both, but let Alice have "
        "her invoice.",
        alt="Alice's address travels from the database through three servers to her. You can "
        "listen on two wires, and you control the invoice service.",
        scenario=intruder.TOPIC,
        controls=tuple(control.put_in_picture() for control in DEFENCES),
        numbers=(
            readout("wires", "Wires read", drawn=True),
            readout("copied", "Rows stolen", drawn=True),
            readout("unserved", "Failed invoices", drawn=True),
        ),
        moments={"attack": "attack", "round_ended": "{copied} stolen", **UNMARKED},
        status="none",
    ),
)
