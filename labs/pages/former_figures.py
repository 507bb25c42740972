"""The controls that figures had in earlier releases, for the stored guides that ask for them.

A figure gets its former controls only beside such a guide. It keeps today's picture and numbers.
The list gets no new entries: see retired_figures.py.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any

from labs.engine.figures import Control, button, buttons, choice, option, toggle


@dataclass(frozen=True, slots=True)
class FormerFigure:
    controls: tuple[Control | str, ...]  # a name stands for that control of today's figure
    scenario: str = ""  # if it is not today's

    def apply_to(self, figure: Mapping[str, Any]) -> dict[str, Any]:
        kept = {control["name"]: control for control in figure["controls"]}
        controls = [kept[one] if isinstance(one, str) else asdict(one) for one in self.controls]
        return {**figure, "controls": controls, "scenario": self.scenario or figure["scenario"]}


def _set_switch(name: str) -> dict[str, Any]:
    return {"action": "set_switch", "arg": "state", "args": {"switch": name}, "parameter": name}


# By the lab's slug and the figure's name.
FORMER_FIGURES = {
    "access incident": FormerFigure(
        (
            "respond",
            buttons(
                "restore",
                "Restore the backup",
                option("Latest", "restore", second=600),
                *(option(f"From {second} s", "restore", second=second) for second in (8, 4, 0)),
            ),
        )
    ),
    "access orders": FormerFigure(
        (
            buttons(
                "ask",
                "",
                option("/orders/1042", "read_order", order=1042),
                option("Old route: /v1/orders/1042", "read_order", order=1042, route="old"),
            ),
            "authorisation",
            "checked_at",
        )
    ),
    "access ssrf": FormerFigure(
        (
            buttons(
                "url",
                "URL",
                option("Internal", "set_picture", url="internal"),
                option("Mallory's domain", "set_picture", url="alias"),
                option("Redirect", "set_picture", url="redirect"),
            ),
            "url_check",
            "redirects",
        )
    ),
    "crypto at-rest": FormerFigure(
        (
            "at_rest",
            buttons(
                "theft",
                "Steal",
                option("Drive", "steal_drive"),
                option("SQL dump", "steal_dump"),
                option("App's access", "steal_credentials"),
            ),
            buttons(
                "keys",
                "Key service",
                option("Rotate key", "rotate"),
                option("Revoke access", "revoke_access"),
            ),
        )
    ),
    "failover arrangements": FormerFigure(
        (
            "arrangement",
            "load",
            buttons(
                "power",
                "",
                option("Stop server 1", "crash", node="s1"),
                option("Bring it back", "restart_all"),
            ),
        )
    ),
    "geo routing": FormerFigure(
        (
            buttons(
                "outage",
                "",
                option("Lose a zone", "lose_zone", region="frankfurt"),
                option("Lose Frankfurt", "lose_region", region="frankfurt"),
                option("Repair", "repair"),
            ),
            "policy",
            "capacity",
        )
    ),
    "geo voters": FormerFigure(
        (
            buttons(
                "outage",
                "",
                option("Lose Frankfurt", "lose_region", region="frankfurt"),
                option("Repair", "repair"),
            ),
        )
    ),
    "pipeline delivery": FormerFigure(
        (
            choice(
                "late",
                "Acknowledge",
                {"off": "Before the charge", "on": "After the charge"},
                "off",
                **_set_switch("ack_after_work"),
            ),
            toggle("keys", "Idempotency keys", "off", "on", "off", **_set_switch("idempotent")),
            "mishap",
        )
    ),
    "postgresql lag": FormerFigure(
        (
            "delay",
            "level",
            buttons(
                "operate",
                "",
                option("Kill the standby", "crash", node="pg-2"),
                option("Restart the standby", "restart", node="pg-2"),
            ),
        )
    ),
    "protocols webhooks": FormerFigure(
        (
            choice(
                "notification",
                "Notification",
                {"polling": "Polling", "webhook": "Webhook"},
                "polling",
                arg="notification",
            ),
            "failures",
            toggle("idempotent", "Idempotent receiver", "off", "on", "off", arg="idempotent"),
        )
    ),
    "storage racks": FormerFigure(
        (
            "racks",
            toggle("aware", "Rack awareness", "off", "on", "off", arg="rack_aware"),
            "balancer",
        ),
        scenario="unaware",
    ),
    "transactions two-phase-commit": FormerFigure(
        ("fail", button("restart", "Restart", "reboot", node="coordinator"))
    ),
    "valkey-sentinel wait": FormerFigure(
        ("buttons", toggle("wait", "WAIT 1", "off", "on", "off", action="wait", arg="state"))
    ),
}
