"""Plays a scenario of a brief, by scheduling the same actions that a student can take."""

from collections.abc import Iterator
from typing import Any

from labs.catalog.studio.brief import Incident, Scenario
from labs.catalog.studio.load_generator import LoadGenerator
from labs.catalog.studio.server import StudioServer, StudioServerConfig
from labs.catalog.studio.wiring import SERVICES
from labs.engine import regions
from labs.engine.event_queue import CHAOS
from labs.engine.simulation import Simulation

Command = tuple[str, dict[str, Any]]
EVERY = "every"
VICTIMS = {
    "crash": "The machine {} was lost.",
    "slow": "The machine {} was slow.",
    "fail": "The machine {} answered with errors.",
    "dead-zone": "Zone {} was lost.",
    "dead-region": "The region {} was lost.",
    "cut-zone": "Zone {} was cut off from the others.",
    "cut-region": "The region {} was cut off from the others.",
}
HEAL: Command = ("heal", {})


def nodes[M: StudioServer](simulation: Simulation, kind: type[M]) -> Iterator[M]:
    return (one.node for one in simulation.processes.values() if isinstance(one.node, kind))


def is_regional(config: StudioServerConfig) -> bool:
    """Whether it is lost with its region. A provider has regions of its own."""
    return config.component.type.placed != "everywhere" and config.component.role != "provider"


def victims(incident: Incident, configs: list[StudioServerConfig]) -> list[str]:
    """What an incident can hit: each zone, region or component in use has its turn."""
    match incident.what:
        case "dead-zone" | "cut-zone":
            return sorted({one.zone for one in configs if one.zone})
        case "dead-region" | "cut-region":
            return sorted({one.region for one in configs if is_regional(one)})
        case _ if incident.strikes_one:  # functions are a service without machines
            meant = _list_named(configs, incident.of)
            meant = [one for one in meant if one.zone or incident.of != "service"]
            return sorted({one.component.id: one.id for one in reversed(meant)}.values())
    return []


def list_unstruck(scenario: Scenario, configs: list[StudioServerConfig]) -> list[str]:
    """If the brief aims its incidents, a sentence for each that finds nothing to strike."""
    aimed = scenario.incidents if any(one.brief.aims_incidents for one in configs) else ()
    return [
        f"The design has no {lack}, so an incident struck nothing and does not count as survived."
        for lack in dict.fromkeys(_find_lack(incident, configs) for incident in aimed)
        if lack
    ]


def _find_lack(incident: Incident, configs: list[StudioServerConfig]) -> str:
    match incident.what:
        case "slow" if not _list_named(configs, incident.of):
            return incident.of
        case _ if incident.strikes_one and not victims(incident, configs):
            return "machine of a service" if incident.of == "service" else incident.of
        case "dead-zone" if not victims(incident, configs):
            return "machine in a zone"
        case "cut-zone" | "cut-region" if len(victims(incident, configs)) < 2:
            return f"second {incident.what.removeprefix('cut-')}"
        case "cut-leader":
            shards = (one for one in configs if one.component.role == "database")
            return "" if any(one.group[1:] or one.witnesses for one in shards) else "follower"
    return ""


def pick_victim(incident: Incident, configs: list[StudioServerConfig], turn: int) -> str:
    """The zone, region or machine that is hit in this turn, if the incident picks one."""
    possible = victims(incident, configs) or [""]
    return possible[turn % len(possible)]


def turns(scenario: Scenario, configs: list[StudioServerConfig]) -> int:
    return max([1, *(len(victims(incident, configs)) for incident in scenario.incidents)])


def begin(simulation: Simulation, scenario: Scenario, turn: int) -> list[str]:
    """The scenario begins now. Returns sentences about what is lost in this turn."""
    now_us, configs = simulation.now_us, [node.config for node in nodes(simulation, StudioServer)]
    losses = []
    for generator in nodes(simulation, LoadGenerator):
        generator.memory.hour = generator.config.brief.busiest_hour()
        generator.memory.peak_until_us = now_us + scenario.seconds * 10**6
        process = simulation.processes[generator.config.id]
        simulation.call(process, generator.come, process.context)
    for incident in scenario.incidents:
        left_s = scenario.seconds - incident.at_s
        seconds = min(incident.for_s or left_s, left_s)
        if victim := pick_victim(incident, configs, turn):
            name = regions.PLACES[victim][0] if incident.what.endswith("region") else victim
            losses.append(VICTIMS[incident.what].format(name))
        commands = write_commands(incident, seconds, configs, victim)
        for at_s, command in zip((incident.at_s, incident.at_s + seconds), commands, strict=False):
            simulation.push(now_us + at_s * 10**6, CHAOS, simulation.applied, list(command))
    return losses


def write_commands(
    incident: Incident, seconds: int, configs: list[StudioServerConfig], victim: str
) -> list[Command]:
    """What begins an incident, and what ends it unless it ends by itself."""
    match incident.what:
        case "slow":
            named = _list_named(configs, incident.of)
            ids = [victim] if incident.one_machine else [one.id for one in named]
            return [("slow", {"node": ids, "times": times}) for times in (incident.times, 1)]
        case "crash":
            return [(action, {"node": [victim]}) for action in ("crash", "restart")]
        case "fail":
            return [("fail", {"node": [victim], "percent": percent}) for percent in (100, 0)]
        case "dead-zone":
            return [(name, {"zone": victim, "region": EVERY}) for name in ("zone_down", "zone_up")]
        case "dead-region":
            return [(name, {"region": victim}) for name in ("region_down", "region_up")]
        case "cut-leader":
            return [("leader_cut", {}), HEAL]
        case "cut-zone":
            return [("zone_cut", {"zone": victim, "region": EVERY}), HEAL]
        case "cut-region":
            return [("region_cut", {"region": victim}), HEAL] if victim else []
    load = {"times": incident.times, "seconds": seconds, "rise_s": incident.rise_s}
    return [(incident.what, load | ({"users": incident.users} if incident.users else {}))]


def _list_named(configs: list[StudioServerConfig], name: str) -> list[StudioServerConfig]:
    """If the brief aims its incidents, `workers` are whatever takes jobs from a queue. Without a
    queue, the services do those jobs themselves.
    """
    if name != "workers" or not any(one.brief.aims_incidents for one in configs):
        return [one for one in configs if _is_named(one, name)]
    calls = (call for one in configs if one.role == "queue" for call in one.calls)
    consumers = {server for call in calls for server in call.servers}
    return [one for one in configs if one.id in consumers] or _list_named(configs, "service")


def _is_named(config: StudioServerConfig, name: str) -> bool:
    if config.component.role == "provider" and config.component["provider"] == name:
        return True
    has_role = config.role == config.component.part and config.component.role == name
    return config.role == name or has_role or (name == "service" and config.role in SERVICES)
