"""A console that behaves like valkey-cli. It sends only the commands that its lab names."""

from collections.abc import Sequence
from contextlib import closing, suppress
from typing import TYPE_CHECKING, Any, ClassVar

from labs.real.console import Shell, Text
from labs.real.errors import CommandError, NotAllowed, WrongNode
from labs.real.systems.valkey import commands, replies
from labs.real.systems.valkey.commands import BLOCKING, SUBSCRIPTIONS, WRITES, Command
from labs.real.systems.valkey.resp import Client, ErrorReply
from labs.real.systems.valkey.servers import PORT, SENTINEL_PORT

if TYPE_CHECKING:
    from labs.real.systems.valkey.servers import Valkey

REDIRECTIONS_MAX = 4


class ValkeyCli(Shell):
    system: Valkey
    # Keys that begin like this belong to the lab's client, which would take a change for a loss.
    reserved: ClassVar[tuple[str, ...]] = ()
    sentinel_commands: ClassVar[tuple[str, ...]] = ()

    def __init__(self, system: Valkey, name: str) -> None:
        super().__init__(system, name)
        self.offered = (*system.commands, *self.sentinel_commands)
        self.clients = {port: system.client(port, "student") for port in (PORT, SENTINEL_PORT)}
        self.options: dict[str, str] = {}  # from the last line that only started valkey-cli
        self.queued: dict[str, list[Command]] = {}  # for each server with an open MULTI

    def split(self, text: str) -> list[str]:
        return [line for line in text.split("\n") if not line.lstrip().startswith("#")]

    async def execute(self, line: str) -> None:
        if not self.clients[PORT].is_connected(self.node):
            self.queued.pop(self.node, None)
        try:
            command = commands.parse(line, self.offered)
            options = self.options if command.options is None else command.options
            client = self.choose_client(command, options)
            self.check(command, client)
        except CommandError:
            await self.abort_multi()
            raise
        if command.name in ("", "QUIT", "EXIT"):
            self.reconnect(command.options or {})
        elif command.name == "HELP":
            await self.print_help(command.arguments)
        elif command.name == "CONFIG GET":
            await self.print_configuration(command, options)
        else:
            await self.send(command, client, options)

    def choose_client(self, command: Command, options: dict[str, str]) -> Client:
        """Also turns to the server that -h names."""
        hosts = {"localhost": self.node, "127.0.0.1": self.node, **self.system.nodes_at}
        host, port = options.get("-h", self.node), options.get("-p", str(PORT))
        ports = [str(PORT), *([str(SENTINEL_PORT)] if self.sentinel_commands else [])]
        if hosts.get(host, host) not in self.cluster.servers or port not in ports:
            reason = f"the console reaches only this lab's servers, on port {' or '.join(ports)}"
            raise NotAllowed(f"{host}:{port}", reason)
        self.node = hosts.get(host, host)
        return self.clients[SENTINEL_PORT if command.name.startswith("SENTINEL") else int(port)]

    def check(self, command: Command, client: Client) -> None:
        name, arguments = command.name, command.arguments
        if name in WRITES and any(word.startswith(self.reserved) for word in arguments):
            reason = "it belongs to the lab's client, so you can only read it"
            raise NotAllowed("Changing this key", reason)
        if name.endswith("PUBLISH") and "".join(arguments[:1]).startswith("_"):
            raise NotAllowed("This channel", "channels that begin with _ belong to the servers")
        if name in ("CONFIG GET", *SUBSCRIPTIONS) and self.node in self.queued:
            raise NotAllowed(f"{name} after MULTI", "the console sends it on another connection")
        if client.port == SENTINEL_PORT and name not in (
            "",
            *self.sentinel_commands,
            *commands.OWN,
        ):
            raise WrongNode("", "a Sentinel stores no keys, so type valkey-cli to leave it")

    async def abort_multi(self) -> None:
        """A server that refuses a command after MULTI also refuses EXEC. That must hold when the
        console refuses one, so the server gets an unknown command in its place.
        """
        if self.node in self.queued:
            with suppress(ErrorReply):
                await self.clients[PORT].call(self.node, "REFUSED")

    def reconnect(self, options: dict[str, str]) -> None:
        for client in self.clients.values():
            client.close()
            client.databases.clear()
        self.options = options
        port = options.get("-p", PORT)
        self.print(Text(f"The console has a new connection to {self.node}, port {port}.", "notice"))

    async def send(self, command: Command, client: Client, options: dict[str, str]) -> None:
        is_blocking = command.name in BLOCKING and self.node not in self.queued
        if not is_blocking and not (command.options and "-n" in options):
            return await self.exchange(command, client, options)
        with closing(client.clone()) as own:
            if is_blocking:
                self.detach()
            await self.exchange(command, own, options)
            while command.name in SUBSCRIPTIONS:
                self.print_reply(command, await own.receive(self.node), options)
        return None

    async def exchange(self, command: Command, client: Client, options: dict[str, str]) -> None:
        before: list[Sequence[str]] = []
        if database := options.pop("-n", ""):
            await client.call(self.node, "SELECT", database)
            client.databases[self.node] = database
        for left in reversed(range(REDIRECTIONS_MAX)):
            try:
                words = (*command.name.split(), *command.arguments)
                *_, reply = await client.pipeline(self.node, *before, words)
                break
            except ErrorReply as error:
                owner = self.find_owner(error)
                if not (owner and left and "-c" in options) or self.node in self.queued:
                    raise self.explain(command, error) from error
                _, slot, address = str(error).split()
                self.print(f"-> Redirected to slot [{slot}] located at {address}")
                self.node, before = owner, [("ASKING",)] if error.code == "ASK" else []
        self.print_reply(command, reply, options)
        self.observe(command, reply, client)

    def observe(self, command: Command, reply: Any, client: Client) -> None:
        """A command in a transaction counts as answered only after EXEC."""
        done = [(command, reply)]
        if command.name == "MULTI":
            self.queued[self.node] = []
        elif command.name in ("EXEC", "DISCARD"):
            queued = self.queued.pop(self.node, [])
            done += zip(queued, reply, strict=False) if isinstance(reply, list) else ()
        elif self.node in self.queued and reply == "QUEUED":
            self.queued[self.node].append(command)
            return
        for one, result in done:
            if not isinstance(result, ErrorReply):
                if one.name == "SELECT":
                    client.databases[self.node] = one.arguments[0]
                self.answered(one.name, one.arguments)

    def answered(self, name: str, arguments: list[str]) -> None:
        self.cluster.report(self.node, "command_answered", command=name)

    def find_owner(self, error: ErrorReply) -> str:
        """The server to which a redirection points."""
        address = str(error).rpartition(" ")[2].partition(":")[0]
        return self.system.nodes_at.get(address, "") if error.code in ("MOVED", "ASK") else ""

    def explain(self, command: Command, error: ErrorReply) -> CommandError:
        self.cluster.report(
            self.node, "command_refused", command=command.name, code=error.code[:20]
        )
        if command.name == "EXEC":
            self.queued.pop(self.node, None)
        said = replies.format_reply(error)
        if owner := self.find_owner(error):
            return WrongNode(said, f"select {owner}, or type valkey-cli -c to follow redirections")
        if error.code == "READONLY":
            primary = self.cluster.state(self.node).get("follows") or "the primary"
            return WrongNode(said, f"{self.node} is a replica, so select {primary}")
        return CommandError(said)

    def print_reply(self, command: Command, reply: Any, options: dict[str, str]) -> None:
        is_raw = "--raw" in options or (command.name in replies.PLAIN_TEXT and reply != "QUEUED")
        text = replies.format_raw(reply) if is_raw else replies.format_reply(reply)
        self.print(text.replace(self.system.password, "(hidden)"))

    async def print_configuration(self, command: Command, options: dict[str, str]) -> None:
        """No ACL can keep the passwords from a user who has CONFIG GET. The console's user lacks
        it, so the lab asks for the settings and hides its password.
        """
        with closing(self.system.admin.clone()) as admin:
            try:
                reply = await admin.call(self.node, "CONFIG", "GET", *command.arguments)
            except ErrorReply as error:
                raise self.explain(command, error) from error
        self.print_reply(command, reply, options)
        self.answered(command.name, command.arguments)

    async def print_help(self, topic: list[str]) -> None:
        names = sorted({*self.offered, *commands.OWN})
        if (name := " ".join(topic).upper()) in names:
            with closing(self.clients[PORT].clone()) as client:
                docs = await client.call(self.node, "COMMAND", "DOCS", name.replace(" ", "|"))
            if docs:
                return self.print(replies.format_help(name, docs))
        names = [one for one in names if one.startswith(name)] or names
        return self.print(f"This console offers {', '.join(names)}.\nHELP SET describes SET.")
