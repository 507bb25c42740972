"""Named starts. The lab's defaults are safe, and each scenario leaves some protection out."""

from labs.engine.definition import Objective, Scenario

LOGIN_MS_MAX = 500
ONE_WAY = {"mutual": "off", "revocation": "off"}

SCENARIOS = (
    Scenario(
        name="cafe",
        title="An app that accepts every certificate",
        parameters=ONE_WAY | {"validation": "off", "salt": "off", "cost": "1"},
        why="Alice's orders are encrypted, and Mallory, who runs the router, only listens so far.",
    ),
    Scenario(
        name="leak",
        title="The shop's private key has leaked",
        parameters=ONE_WAY | {"attack": "intercept", "forgery": "stolen", "traffic": "purchases"},
        why="Mallory passes every check that Alice makes.",
    ),
    Scenario(
        name="table",
        title="A table of fast hashes",
        parameters={"salt": "off", "cost": "1", "traffic": "logins"},
        objective=Objective(p99_ms=LOGIN_MS_MAX),
        why="Two users share a common password, two have rarer ones, and one has a random one.",
    ),
    Scenario(
        name="stored",
        title="Addresses in a database",
        parameters={"topic": "rest", "at_rest": "none"},
        why="Nothing is encrypted yet, and Mallory can steal the drive, a dump or credentials.",
    ),
)
