"""A service as data: its components, the calls between them, and its users.

`build_setup` turns a graph into a cluster. One that cannot work, for example because of an unknown
name or a cycle of calls, is refused with a message that says what is wrong and how to fix it.
"""

from collections.abc import Callable, Iterator, Mapping
from functools import cache
from itertools import cycle
from typing import Any, get_type_hints

import msgspec

from labs.engine import regions
from labs.engine.definition import Setup
from labs.engine.errors import ParameterError
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.parts.balancing import algorithms
from labs.parts.calls.rpc_client import Call, Policy
from labs.parts.clients.users import Users, UsersConfig
from labs.parts.rate_limits.gateway import Gateway, GatewayConfig, Rules
from labs.parts.servers import service_time, station
from labs.parts.servers.server import Server, ServerConfig

PEOPLE = "people"
HOME = "washington"  # the region of components and people that name none
LOCAL = LinkSpec(latency_us=regions.LOCAL_ROUND_TRIP_US // 2)


class Arrow(msgspec.Struct, frozen=True, kw_only=True):
    """A call to the component with the name `to`, whatever number of servers it has. With
    several names, `rule` chooses among the servers of all of them.
    """

    to: str | tuple[str, ...]
    kinds: tuple[str, ...] = ()
    stage: int = 0
    percent: int = 100
    optional: bool = False
    later: bool = False
    rule: str = algorithms.ROUND_ROBIN
    weights: tuple[int, ...] = ()
    policy: Policy = Policy()

    def names(self) -> tuple[str, ...]:
        return (self.to,) if isinstance(self.to, str) else self.to

    def call(self, servers: tuple[str, ...]) -> Call:
        settings = msgspec.structs.asdict(self)
        del settings["to"]
        return Call(servers=servers, **settings)


class Component(msgspec.Struct, frozen=True, kw_only=True):
    """One server, or `servers` of the same kind, spread over `zones` in turn. `role` says how it
    is drawn. `node` is its class, if that is not `Server`. The config of that class takes the
    fields that it shares with the component, and `settings`.
    """

    name: str
    role: str
    servers: int = 1
    region: str = HOME
    zones: tuple[str, ...] = ()
    workers: int = 1
    queue_max: int = 100
    service_us: int = 1_000
    by_kind: dict[str, int] = {}
    shape: str = service_time.EXPONENTIAL
    order: str = station.FIRST_COME
    holds: bool = True
    drops_late: bool = False
    failing_percent: int = 0
    counted: bool = False
    asks: tuple[Arrow, ...] = ()
    rules: Rules | None = None  # it limits how many requests pass, or counts for those that do
    node: type[Node] | None = None
    settings: dict[str, Any] = {}

    def ids(self) -> tuple[str, ...]:
        """Return the ids of its nodes."""
        if self.servers == 1:
            return (self.name,)
        return tuple(f"{self.name}-{number}" for number in range(1, self.servers + 1))


class Graph(msgspec.Struct, frozen=True, kw_only=True):
    """`people`: name of a group -> how they come, and whom they ask."""

    parts: tuple[Component, ...]
    people: dict[str, tuple[UsersConfig, *tuple[Arrow, ...]]]
    homes: dict[str, str] = {}  # name of a group -> its region
    users: type[Users] = Users  # the class of the groups


def build_plain_server(part: Component, config: ServerConfig) -> Server:
    if part.rules is None:
        return Server(config)
    settings = {name: getattr(config, name) for name in ServerConfig.__struct_fields__}
    return Gateway(GatewayConfig(rules=part.rules, **settings))


def build_setup(
    graph: Graph,
    box: Callable[[Component, ServerConfig], Server] = build_plain_server,
    *,
    local: LinkSpec = LOCAL,
    between_zones: LinkSpec | None = None,
    metrics_us: int,
    sample_every: int,
) -> Setup:
    """Build a graph's nodes, zones and links. Links between regions and zones have the published
    latencies, or `between_zones`, and all others are `local`. Raises ParameterError for a graph
    that cannot work.
    """
    nodes = build(graph, box)
    region = {id: part.region for part in graph.parts for id in part.ids()} | graph.homes
    zone = {id: name for part in graph.parts for id, name in zip(part.ids(), cycle(part.zones))}

    def link(src: str, dst: str) -> LinkSpec:
        here, there = region.get(src, HOME), region.get(dst, HOME)
        if here != there:
            return regions.link(here, there)
        if src in zone and dst in zone and zone[src] != zone[dst]:
            return between_zones or regions.link(here, there)
        return local

    zones = {name: tuple(id for id in zone if zone[id] == name) for name in zone.values()}
    return Setup(
        nodes=nodes, link=link, zones=zones, metrics_us=metrics_us, sample_every=sample_every
    )


def build(
    graph: Graph, box: Callable[[Component, ServerConfig], Server] = build_plain_server
) -> dict[str, Node]:
    """Build a graph's nodes by id. A lab with its own kind of server passes `box` to make them.
    Raises ParameterError for a graph that cannot work.
    """
    for problem in find_problems(graph):
        raise ParameterError(problem)
    by_name = {part.name: part for part in graph.parts}
    nodes: dict[str, Node] = {}
    for part in graph.parts:
        config = _build_config(part, tuple(build_call(arrow, by_name) for arrow in part.asks))
        nodes |= {id: part.node(config) if part.node else box(part, config) for id in part.ids()}
    for name, (users, *arrows) in graph.people.items():
        calls = tuple(build_call(arrow, by_name) for arrow in arrows)
        nodes[name] = graph.users(msgspec.structs.replace(users, calls=calls))
    return nodes


def _build_config(part: Component, calls: tuple[Call, ...]) -> Any:
    offered = msgspec.structs.asdict(part)
    offered |= {"workers": station.name_workers(part.workers), "calls": calls}
    if len(calls) == 1:
        offered["call"] = calls[0]  # of a balancer
    node: type = part.node or Server
    config = _find_config_class(node)
    shared = {name: offered[name] for name in config.__struct_fields__ if name in offered}
    return config(**shared | part.settings)


@cache
def _find_config_class(node: type) -> Any:
    return get_type_hints(node)["config"]


def build_call(arrow: Arrow, by_name: Mapping[str, Component]) -> Call:
    return arrow.call(tuple(id for name in arrow.names() for id in by_name[name].ids()))


def find_problems(graph: Graph) -> Iterator[str]:
    """Describe each fault of the graph, and how to correct it."""
    by_name = {part.name: part for part in graph.parts}
    if len(by_name) < len(graph.parts):
        yield "Two components have the same name. Give each component a name of its own."
        return
    arrows = [(part.name, arrow) for part in graph.parts for arrow in part.asks]
    arrows += [(who, arrow) for who, (_, *asks) in graph.people.items() for arrow in asks]
    for name, to in [(name, to) for name, arrow in arrows for to in arrow.names()]:
        if to not in by_name:
            yield (
                f"{name} calls {to}, and there is no such component. Add it, or call one of "
                f"{', '.join(by_name)}."
            )
            return
    for name, region in ({part.name: part.region for part in graph.parts} | graph.homes).items():
        if region not in regions.NAMES:
            known = ", ".join(regions.NAMES)
            yield f"{name} is in {region}, and there is no such region. Take one of {known}."
    if not graph.people:
        yield "Nobody sends requests. Add clients, and connect them to a component."
    if names := _find_cycle(by_name):
        yield (
            f"{' asks '.join(names)}: a request would go round for ever. Remove one of these calls."
        )


def _find_cycle(by_name: Mapping[str, Component]) -> tuple[str, ...]:
    """Return components that call each other in a cycle, or () if there are none."""
    done: set[str] = set()

    def follow(path: tuple[str, ...]) -> tuple[str, ...]:
        name = path[-1]
        if name in path[:-1]:
            return path[path.index(name) :]
        if name in done:
            return ()
        for to in [to for arrow in by_name[name].asks for to in arrow.names()]:
            if found := follow((*path, to)):
                return found
        done.add(name)
        return ()

    return next((found for name in by_name if (found := follow((name,)))), ())
