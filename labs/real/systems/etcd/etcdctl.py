"""The console: carries out etcdctl's commands with requests to etcd's JSON gateway.

Like etcd's client, a command with several endpoints skips those that are down, and one that keeps
running moves on when its member dies. A member that is cut off from the others still takes it.
"""

import asyncio
import time
from collections.abc import AsyncGenerator, Awaitable
from contextlib import aclosing, suppress
from contextvars import ContextVar
from typing import Any

from labs.engine.process import UP
from labs.real.console import Shell, Text, split_lines
from labs.real.errors import CommandError, Mistyped, NotAllowed, WrongNode
from labs.real.systems.etcd import api, commands, formats, requests
from labs.real.systems.etcd.commands import COMMANDS, Command, read_number
from labs.real.systems.etcd.formats import Answer
from labs.real.systems.etcd.history import History
from labs.real.systems.etcd.requests import KEYS_LISTED_MAX, PROMPTS, Request, Transaction
from labs.real.systems.etcd.system import ETCD, MEMBERS, Etcd, Lease, leaders

LEASES_MAX, TTL_S_MAX = 20, 900
LOCK_TTL_S, ELECTION_TTL_S = 10, 60  # etcdctl's defaults
NO_LEASE = "Error: etcdserver: requested lease not found"
HELP = (
    f"Every command also takes {commands.GLOBAL_OPTIONS}.\n"
    "A command goes to the selected member, and $ENDPOINTS stands for all three."
)
ENDPOINTS: ContextVar[list[str]] = ContextVar("endpoints")  # the members of the current command


class Etcdctl(Shell):
    system: Etcd
    timeout_s = 4 * api.COMMAND_TIMEOUT_S  # each request gives up sooner

    def __init__(self, system: Etcd, name: str) -> None:
        super().__init__(system, name)
        self.history = History(system, name)
        self.draft = Transaction(Command("txn"))  # that is being typed while `is_reading`
        self.sessions: dict[int, int] = {}  # the lease of each job with a lock or an election

    def split(self, text: str) -> list[str]:
        """The lines after txn stay with it, up to the next command."""
        found: list[str] = []
        draft = None
        for line in split_lines(text):
            if draft and not draft.ends_before(line):
                found[-1] += f"\n{line}"
                with suppress(CommandError):
                    draft.add_line(line)
                continue
            found.append(line)
            draft = None
            with suppress(CommandError):
                if (command := commands.parse(line)) and command.name == "txn":
                    draft = Transaction(command)
        return found

    async def execute(self, line: str) -> None:
        was_reading, self.is_reading = self.is_reading, False
        if was_reading and not self.draft.ends_before(line):
            return await self.continue_txn(line)
        if was_reading:
            self.print(Text("The unfinished transaction was not sent.", "notice"))
        first, *rest = split_lines(line)
        if command := commands.parse(first):
            formats.choose_format(command.name, command.options)
            await self.choose_member(command)
            method = getattr(self, "do_" + command.name.replace(" ", "_").replace("-", "_"))
            await method(command, *rest)
        return None

    def find_members(self, command: Command) -> dict[str, str]:
        """The member at each of the command's endpoints."""
        endpoints = {id: f"{self.cluster.addresses[id]}:{api.CLIENT_PORT}" for id in MEMBERS}
        listed = command.options.get("endpoints", endpoints[self.node])
        if "cluster" in command.options:
            return {f"http://{endpoint}": id for id, endpoint in endpoints.items()}
        if listed in ("$ENDPOINTS", "${ENDPOINTS}"):
            return {endpoint: id for id, endpoint in endpoints.items()}
        hosts = {"localhost": self.node, "127.0.0.1": self.node}
        hosts |= {host: id for id in MEMBERS for host in (id, self.cluster.addresses[id])}
        found = {}
        for endpoint in listed.split(","):
            host = endpoint.removeprefix("http://").removesuffix(f":{api.CLIENT_PORT}")
            if host not in hosts:
                reason = f"the console reaches only {', '.join(endpoints.values())}"
                raise NotAllowed(f"The endpoint {endpoint}", reason)
            found[endpoint] = hosts[host]
        return found

    async def choose_member(self, command: Command) -> None:
        """The selected member comes first, if the command names it."""
        members = sorted(self.find_members(command).values(), key=lambda id: id != self.node)
        ENDPOINTS.set(members)
        self.node = members[0]
        if members[1:]:
            await self.turn_to_any(members)

    async def turn_to_any(self, members: list[str]) -> bool:
        """Returns whether one of them accepts a connection."""
        for id in members:
            if self.cluster.processes[id].status == UP:
                with suppress(OSError):
                    _, writer = await self.cluster.connect(id, api.CLIENT_PORT)
                    writer.close()
                    self.node = id
                    return True
        return False

    async def fail_over(self, failed: str) -> bool:
        return await self.turn_to_any([id for id in ENDPOINTS.get() if id != failed])

    async def call(self, path: str, **request: Any) -> Answer:
        """A request is repeated elsewhere only if nothing of it was sent."""
        member = self.node
        try:
            return await api.call(self.cluster, member, path, **request)
        except ConnectionRefusedError:
            if not await self.fail_over(member):
                raise
        return await api.call(self.cluster, self.node, path, **request)

    async def stream(self, path: str, **request: Any) -> AsyncGenerator[Answer]:
        """Repeats the request whenever its member dies. Raises EOFError if no other is left."""
        first = self.node
        while True:
            member = self.node
            try:
                async with aclosing(api.stream(self.cluster, member, path, **request)) as answers:
                    async for answer in answers:
                        yield answer
            except api.NoAnswer:  # after a failover, the others may still be electing a leader
                if member == first:
                    raise
            except ConnectionError:
                pass
            await asyncio.sleep(self.system.probe_s)
            if not await self.fail_over(member):
                raise EOFError

    def print_answer(self, command: Command, answer: Answer, name: str = "") -> None:
        if lines := formats.format_answer(name or command.name, answer, command.options):
            self.print(Text("\n".join(lines), wraps=command.options.get("write-out") != "table"))

    # Keys

    async def do_get(self, command: Command) -> None:
        request = requests.build_request(command)
        self.check_leases([request])
        call = self.call(f"kv/{request.kind.replace('_', '')}", **request.fields)
        answer = await self.history.record(self.node, call, [request])
        self.print_answer(command, answer)
        if answer.get("more") and len(answer["kvs"]) == KEYS_LISTED_MAX:
            self.print(Text(f"Only the first {KEYS_LISTED_MAX} keys are shown.", "notice"))

    do_put = do_del = do_get

    def check_leases(self, planned: list[Request]) -> None:
        """A leased key leaves the history, and a typing error must not cause that."""
        for lease in (request.fields.get("lease", 0) for request in planned):
            if lease > self.system.leases_granted and lease not in self.sessions.values():
                raise CommandError(NO_LEASE)

    async def do_txn(self, command: Command, *lines: str) -> None:
        self.draft = Transaction(command)
        if command.input.startswith("<<<"):
            lines = (*command.input[3:].split("\n"), *lines)
        if not lines:
            self.is_reading = True
            return self.print(PROMPTS[0])
        for line in lines:
            self.draft.add_line(line)
        return await self.commit(self.draft)

    async def continue_txn(self, line: str) -> None:
        draft, section = self.draft, self.draft.section
        draft.add_line(line)
        if draft.is_complete:
            return await self.commit(draft)
        self.is_reading = True
        return self.print(PROMPTS[draft.section]) if draft.section != section else None

    async def commit(self, txn: Transaction) -> None:
        self.check_leases([*txn.success, *txn.failure])
        await self.choose_member(txn.command)  # each typed line is a job of its own
        call = self.call("kv/txn", **txn.encode())
        answer = await self.history.record(self.node, call, txn.success, txn.failure)
        self.print_answer(txn.command, answer)

    async def do_watch(self, command: Command) -> None:
        request = requests.select_keys(command) | {
            "start_revision": read_number(command.options.get("rev", "0"), "revision"),
            "prev_kv": "prev-kv" in command.options,
        }
        is_detached = False
        async with aclosing(self.stream("watch", create_request=request)) as answers:
            async for answer in answers:
                if answer.get("canceled"):
                    compacted = "etcdserver: mvcc: required revision has been compacted"
                    why = answer.get("cancel_reason", compacted)
                    raise CommandError(
                        f"watch was canceled ({why})\nError: watch is canceled by the server"
                    )
                # Another member must go on where this one stops, so that no event is lost.
                if "events" in answer:
                    request["start_revision"] = int(answer["events"][-1]["kv"]["mod_revision"]) + 1
                    self.print_answer(command, answer)
                elif answer.get("created") and not is_detached:
                    following = int(answer["header"]["revision"]) + 1
                    request["start_revision"] = request["start_revision"] or following
                    is_detached = True
                    self.detach()

    async def do_compaction(self, command: Command) -> None:
        revision = read_number(command.arguments[0], "revision")
        await self.call("kv/compaction", revision=revision, physical="physical" in command.options)
        self.print(f"compacted revision {revision}")

    # Leases

    async def do_lease_grant(self, command: Command) -> None:
        """The ids count up from 1, so that they are easy to type."""
        system, ttl_s = self.system, read_number(command.arguments[0], "TTL", TTL_S_MAX)
        if len(system.leases) >= LEASES_MAX:
            raise NotAllowed("Another lease", f"this lab has at most {LEASES_MAX} at a time")
        id = system.leases_granted = system.leases_granted + 1
        answer = await self.call("lease/grant", ID=id, TTL=ttl_s)
        system.leases[id] = Lease(int(answer["TTL"]), self.cluster.now_us)
        self.cluster.report(self.node, "lease_granted", lease=id, ttl=int(answer["TTL"]))
        self.print_answer(command, answer)

    async def do_lease_list(self, command: Command) -> None:
        self.print_answer(command, await self.call("lease/leases"))

    async def do_lease_timetolive(self, command: Command) -> None:
        id, keys = read_lease(command), "keys" in command.options
        self.print_answer(command, await self.call("lease/timetolive", ID=id, keys=keys))

    async def do_lease_keep_alive(self, command: Command) -> None:
        id = read_lease(command)
        answer = await self.renew(id)
        if "once" in command.options:
            if not answer:
                raise CommandError(NO_LEASE)
            return self.print_answer(command, answer)
        self.detach()
        while answer:
            self.print_answer(command, answer)
            answer = await self.renew_later(id, int(answer["TTL"]))
        return self.print(f"lease {id:016x} expired or revoked.")

    async def renew(self, id: int) -> Answer | None:
        """None if the lease is gone."""
        answer = await self.call("lease/keepalive", ID=id)
        if "TTL" in answer and id in self.system.leases:
            self.system.leases[id].renewed_us = self.cluster.now_us
        return answer if "TTL" in answer else None

    async def renew_later(self, id: int, ttl_s: int) -> Answer | None:
        """Like etcd's client, it gives the lease up after a whole TTL without an answer."""
        with suppress(TimeoutError):
            async with asyncio.timeout(ttl_s):
                await asyncio.sleep(ttl_s / 3)
                while True:
                    with suppress(CommandError, ConnectionError, EOFError):
                        return await self.renew(id)
                    await asyncio.sleep(self.system.probe_s)
        return None

    async def do_lease_revoke(self, command: Command) -> None:
        id, leases = read_lease(command), self.system.leases
        revoked = leases.pop(id, None)  # first, so that it is not reported as expired
        try:
            answer = await self.call("lease/revoke", ID=id)
        except BaseException:
            if revoked:
                leases[id] = revoked
            raise
        self.print_answer(command, answer | {"ID": id})

    # Locks and elections

    async def do_lock(self, command: Command) -> None:
        ttl_s = read_number(command.options.get("ttl", str(LOCK_TTL_S)), "TTL", TTL_S_MAX)
        await self.hold(command, "lock/lock", ttl_s or LOCK_TTL_S)

    async def do_elect(self, command: Command) -> None:
        name, *proposal = command.arguments
        if bool(proposal) == ("listen" in command.options):
            raise CommandError("Give either a proposal, or -l to observe the election.")
        if proposal:
            value = api.encoded(proposal[0])
            return await self.hold(command, "election/campaign", ELECTION_TTL_S, value=value)
        self.detach()
        async with aclosing(self.stream("election/observe", name=api.encoded(name))) as answers:
            async for answer in answers:
                found = {"header": answer["header"], "kvs": [answer["kv"]]}
                self.print_answer(command, found, "get")
        return None

    async def hold(self, command: Command, path: str, ttl_s: int, **request: Any) -> None:
        """Wait for a lock or a leadership, and keep it for as long as its lease can be renewed."""
        name, granted = command.arguments[0], await self.call("lease/grant", TTL=ttl_s)
        lease = self.sessions[self.job.number] = int(granted["ID"])
        key = f"{name}/{lease:x}"
        self.system.leased_keys.add(key)

        async def acquire() -> None:
            fields = {"name": api.encoded(name), "lease": lease, **request}
            async with aclosing(self.stream(path, **fields)) as answers:
                await anext(answers)
            self.print_answer(command, await self.call("kv/range", key=api.encoded(key)), "get")

        async def keep_alive() -> None:
            while await self.renew_later(lease, int(granted["TTL"])):
                pass
            raise CommandError("Error: session expired")

        try:
            self.detach()
            await run_together(acquire(), keep_alive())
        except CommandError, OSError, EOFError:
            await self.interrupted()
            raise

    async def interrupted(self) -> None:
        """Revoking the lease releases the lock. If that fails, the lease expires."""
        if lease := self.sessions.pop(self.job.number, None):
            with suppress(CommandError, OSError, EOFError):
                await self.call("lease/revoke", ID=lease)

    # The cluster

    async def do_member_list(self, command: Command) -> None:
        self.print_answer(command, await self.call("cluster/member/list"))

    async def do_alarm_list(self, command: Command) -> None:
        self.print_answer(command, await self.call("maintenance/alarm", action="GET"))

    async def ask_endpoints(
        self, command: Command, path: str, **request: Any
    ) -> list[tuple[str, Answer, str, float]]:
        """Each endpoint with its answer or its error, and the milliseconds that it took."""

        async def ask(endpoint: str, id: str) -> tuple[str, Answer, str, float]:
            began, answer, error = time.monotonic(), {}, ""
            try:
                answer = await api.call(self.cluster, id, path, **request)
            except CommandError as refusal:
                error = str(refusal).removeprefix("Error: ")
            except OSError, EOFError:
                error = "connection refused"
            return endpoint, answer, error, 1000 * (time.monotonic() - began)

        return await asyncio.gather(*(ask(*one) for one in self.find_members(command).items()))

    async def do_endpoint_status(self, command: Command) -> None:
        found = await self.ask_endpoints(command, "maintenance/status")
        statuses = [{"Endpoint": at, "Status": status} for at, status, _, _ in found if status]
        self.print_answer(command, {"endpoints": statuses})
        if failed := [f"{at} ({error})" for at, _, error, _ in found if error]:
            lines = (f"Failed to get the status of endpoint {one}" for one in failed)
            raise CommandError("\n".join(lines))

    async def do_endpoint_health(self, command: Command) -> None:
        found = await self.ask_endpoints(command, "kv/range", key=api.encoded("health"))
        entries = [
            {"endpoint": at, "health": not error, "took": f"{took_ms:.6f}ms"}
            | ({"error": error} if error else {})
            for at, _, error, took_ms in found
        ]
        self.print_answer(command, {"endpoints": entries})
        if not all(entry["health"] for entry in entries):
            raise CommandError("Error: unhealthy cluster")

    async def do_move_leader(self, command: Command) -> None:
        """It takes a member's name as well as its id."""
        members = (await self.call("cluster/member/list"))["members"]
        ids = {member["name"]: f"{int(member['ID']):x}" for member in members}
        wanted = command.arguments[0]
        name = next((name for name, id in ids.items() if wanted in (name, id)), None)
        if name is None:
            raise Mistyped(wanted, (*ids, *ids.values()), "member")
        [leader] = leaders(self.cluster) or [self.node]
        if leader not in self.find_members(command).values():
            raise WrongNode("", f"select the leader, {leader}")
        self.node = leader
        self.cluster.report(leader, "transferring", to=name)
        await self.call("maintenance/transfer-leadership", targetID=str(int(ids[name], 16)))
        self.print(f"Leadership transferred from {ids[leader]} to {ids[name]}")

    async def do_version(self, command: Command) -> None:
        version = self.cluster.installed[ETCD].version
        self.print(f"etcdctl version: {version}\nAPI version: {ETCD.version}")

    async def do_help(self, command: Command) -> None:
        asked = " ".join(command.arguments)
        names = [name for name in COMMANDS if asked.startswith(name) or name.startswith(asked)]
        self.print("\n".join((*map(commands.usage_of, names or COMMANDS), HELP)))


def read_lease(command: Command) -> int:
    return read_number(command.arguments[0], "lease ID", base=16)


async def run_together(*work: Awaitable[None]) -> None:
    """The first failure cancels the rest, and is raised as it is."""
    tasks = [asyncio.ensure_future(one) for one in work]
    try:
        await asyncio.gather(*tasks)
    finally:
        for task in tasks:
            task.cancel()
