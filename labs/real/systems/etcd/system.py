"""Starts etcd's members and observes them. Roles and terms come from their logs, because the API
does not tell a candidate from a follower.
"""

import asyncio
import re
import secrets
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.programs import Program
from labs.real.system import Launch, Machine, System
from labs.real.systems.etcd import api, auth
from labs.real.systems.etcd.wire import RaftDecoder

ETCD = Program(
    title="etcd",
    package="etcd",
    version="3.4",  # no longer supported, but conda-forge has nothing newer than 3.4.16
    command="etcd",
    standalone=True,
    environment=(("ETCD_UNSUPPORTED_ARCH", "arm64"),),
)
MEMBERS = ("etcd-1", "etcd-2", "etcd-3")
FIRST_STATE: dict[str, Any] = {
    "role": "starting",
    "term": 0,
    "revision": 0,
    "keys": [],
    "more_keys": 0,
}
HEARTBEAT_MS, ELECTION_MS = 300, 1500  # etcd's defaults of 100 and 1000 are too quick to watch
KEYS_SHOWN, LETTERS_SHOWN = 2, 24  # of more keys, the last line has the number
LOCK, LOCK_TTL_S, RENEW_EVERY_S = "lock", 10, 2
BECAME = re.compile(
    r"raft[\d/: ]+ INFO: [0-9a-f]+ became (follower|pre-candidate|candidate|leader) at term (\d+)"
)


class ShownKey(NamedTuple):
    key: str
    value: str
    leased: bool


@dataclass(slots=True)
class Lease:
    ttl_s: int
    renewed_us: int


class Etcd(System):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.signing_key = secrets.token_hex()
        self.token = ""  # of the console's user. Every request carries it.
        self.revision = 0  # of the latest write that was acknowledged
        self.leases: dict[int, Lease] = {}  # that are alive, by id
        self.leases_granted = 0
        self.holding = asyncio.Lock()  # while the service with the lock runs
        self.leased_keys: set[str] = set()  # can vanish without a write, so no history has them

    def machine(self, id: str) -> Machine:
        def url(member: str, port: int) -> str:
            return f"http://{self.cluster.addresses[member]}:{port}"

        self.cluster.update(id, role="starting")
        self.cluster.machines[id].jail.write(auth.KEY_FILE, self.signing_key)  # and is not shown
        options = {
            "name": id,
            "data-dir": "/data/etcd",
            "listen-peer-urls": url(id, api.PEER_PORT),
            "initial-advertise-peer-urls": url(id, api.PEER_PORT),
            "listen-client-urls": url(id, api.CLIENT_PORT),
            "advertise-client-urls": url(id, api.CLIENT_PORT),
            "initial-cluster": ",".join(f"{one}={url(one, api.PEER_PORT)}" for one in MEMBERS),
            "heartbeat-interval": HEARTBEAT_MS,
            "election-timeout": ELECTION_MS,
            "pre-vote": str(self.cluster.parameters["pre_vote"]).lower(),
            "quota-backend-bytes": 16 << 20,
            "max-request-bytes": 64 << 10,
            **auth.OPTIONS,
        }
        launch = Launch(
            program=ETCD,
            arguments=[f"--{name}={value}" for name, value in options.items()],
            environment={"GOMAXPROCS": "1"},
        )
        return Machine(launches=[launch], ports={api.PEER_PORT: RaftDecoder})

    async def prepare(self) -> None:
        """A member serves clients only once it has joined, so its probe has then succeeded."""
        cluster = self.cluster
        await cluster.until(lambda: leaders(cluster))
        self.token = await auth.enable(cluster, leaders(cluster)[0])
        await cluster.until(lambda: all(cluster.state(id)["revision"] for id in MEMBERS))
        for id in MEMBERS:  # after a linearizable read, the member has applied the new rights
            await api.call(cluster, id, "kv/range", **api.prefix_range(""))

    async def probe(self, id: str) -> Mapping[str, Any]:
        """What this member has applied, whatever the others have."""
        newest = {"sort_order": "DESCEND", "sort_target": "MOD", "limit": KEYS_SHOWN}
        found = await api.call(
            self.cluster, id, "kv/range", serializable=True, **api.prefix_range(""), **newest
        )
        count = int(found.get("count", 0))
        keys = [
            ShownKey(shorten(one["key"]), shorten(one.get("value", "")), "lease" in one)
            for one in found.get("kvs", ())[: KEYS_SHOWN - (count > KEYS_SHOWN)]
        ]
        revision = int(found["header"]["revision"])
        return {"revision": revision, "keys": sorted(keys), "more_keys": count - len(keys)}

    def on_log(self, id: str, line: str) -> None:
        if not (found := BECAME.fullmatch(line)):
            return
        cluster, before = self.cluster, self.cluster.state(id)
        role, term = found[1], int(found[2])
        cluster.update(id, role=role, term=term)
        if role == "leader":
            cluster.report(id, "became_leader", term=term)
        elif role == "candidate":
            cluster.report(id, "started_election", term=term)
        elif role == "pre-candidate" and before["role"] != role:
            cluster.report(id, "started_pre_vote", term=term)
        elif before["role"] == "leader":
            cluster.report(id, "deposed" if term > before["term"] else "stepped_down", term=term)

    async def set_pre_vote(self, setting: str) -> None:
        """etcd reads the flag only when it starts."""
        cluster = self.cluster
        cluster.parameters["pre_vote"] = setting == "on"
        for process in cluster.processes.values():
            cluster.crash(process)
            cluster.restart(process)

    async def hold_lock(self) -> None:
        """A service on the leader's machine, which dies with that machine."""
        cluster = self.cluster
        if self.holding.locked():
            raise CommandError("The service already has the lock.")
        if not leaders(cluster):
            raise CommandError("Nobody can take a lock while there is no leader.")
        [member] = leaders(cluster)
        async with self.holding:
            with suppress(OSError, EOFError):
                id = await self.write_lock(member)
                while lease := self.leases.get(id):
                    lease.renewed_us = cluster.now_us
                    cluster.report(member, "lock_renewed", lease=id)
                    await asyncio.sleep(RENEW_EVERY_S)
                    if "TTL" not in await api.call(cluster, member, "lease/keepalive", ID=id):
                        break

    async def write_lock(self, member: str) -> int:
        """Returns the id of its lease."""
        cluster = self.cluster
        id = self.leases_granted = self.leases_granted + 1
        await api.call(cluster, member, "lease/grant", ID=id, TTL=LOCK_TTL_S)
        self.leases[id] = Lease(LOCK_TTL_S, cluster.now_us)
        self.leased_keys.add(LOCK)
        cluster.report(member, "lease_granted", lease=id, ttl=LOCK_TTL_S)
        pair = {"key": api.encoded(LOCK), "value": api.encoded("ana")}
        answer = await api.call(cluster, member, "kv/put", lease=id, **pair)
        self.revision = max(self.revision, int(answer["header"]["revision"]))
        cluster.report(member, "written", key=LOCK, revision=self.revision)
        return id

    async def workload(self) -> None:
        """Watch the leases. Only a leader knows how long they have left."""
        while True:
            await asyncio.sleep(self.probe_s)
            for leader in leaders(self.cluster):
                for id in list(self.leases):
                    with suppress(CommandError, OSError):
                        await self.look_at_lease(leader, id)

    async def look_at_lease(self, leader: str, id: int) -> None:
        found = await api.call(self.cluster, leader, "lease/timetolive", ID=id)
        if int(found.get("TTL", 0)) < 0 and "grantedTTL" not in found and id in self.leases:
            lease = self.leases.pop(id)
            age_s = round((self.cluster.now_us - lease.renewed_us) / 1e6)
            self.cluster.report(leader, "lease_expired", lease=id, ttl=lease.ttl_s, age=age_s)


def shorten(field: str) -> str:
    text = api.decoded(field)
    return text if len(text) <= LETTERS_SHOWN else f"{text[: LETTERS_SHOWN - 1]}…"


def with_role(simulation: Simulation, role: str) -> list[str]:
    """The running members that have this role, by falling term."""
    running = [one for one in simulation.processes.values() if one.status == UP]
    running.sort(key=lambda one: -one.snapshot["term"])
    return [one.id for one in running if one.snapshot["role"] == role]


def leaders(simulation: Simulation) -> list[str]:
    return with_role(simulation, "leader")[:1]


def followers(simulation: Simulation) -> list[str]:
    return with_role(simulation, "follower")[:1]


def isolated(simulation: Simulation) -> list[str]:
    links = simulation.network.links
    return [id for id in MEMBERS if all(link.cut for link in links[id].values())][:1]
