"""The workbench's three buttons, and then the placements that the guides offer as links."""

from labs.catalog.geo import messages as m
from labs.catalog.geo.actions import placed
from labs.catalog.geo.placement import EDGE, NOUNS, REPLICA
from labs.engine.definition import Step, step


def deploy(kind: str, region: str) -> Step:
    title = f"Place the {NOUNS[kind]} in {m.title_of(region)}"
    return step(f"{kind}-in-{region}", title, "deploy", kind=kind, region=region)


def move(kind: str, old: str, region: str) -> Step:
    title = f"Move the {NOUNS[kind]} from {m.title_of(old)} to {m.title_of(region)}"
    return step(f"{kind}-to-{region}", title, "move", node=f"{kind}-{old}", region=region)


STEPS = (
    step("lose-zone", "Lose a zone of Frankfurt", "lose_zone"),
    step("lose-region", "Lose Frankfurt", "lose_region"),
    step("repair", "Bring all regions back", "repair"),
    step("two-regions", "Have two voters in Washington", "place", **placed("3+2")),
    step("three-regions", "Spread the voters over three regions", "place", **placed("2+2+1")),
    deploy(EDGE, "tokyo"),
    deploy(REPLICA, "tokyo"),
    deploy(EDGE, m.HOME),
    deploy(REPLICA, "madrid"),
    move(REPLICA, "madrid", m.HOME),
)
