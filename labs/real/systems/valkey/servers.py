"""What the three labs have in common: the program, its configuration and its two users.

The user `default` may do everything, and has a password that is made for each cluster and never
shown. The console logs in as `student`, who may run only the commands that the console knows.
"""

import asyncio
import secrets
from collections.abc import Iterable, Sequence
from typing import ClassVar

from labs.engine.process import DOWN
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.programs import Program
from labs.real.system import Launch, System
from labs.real.systems.valkey.resp import Client

VALKEY = Program(
    title="Valkey", package="valkey-server", version="9", command="valkey-server", standalone=True
)
PORT, SENTINEL_PORT, BUS_PORT = 6379, 26379, 16379
CLIENT = "client"  # the node of the application
# Otherwise a short command such as SETRANGE or SRANDMEMBER could ask for all of the memory.
BOUNDS = ("proto-max-bulk-len 1mb", "client-output-buffer-limit normal 8mb 0 0")
NO_REPLY = (CommandError, OSError, EOFError)  # a timeout is an OSError too


class Valkey(System):
    commands: ClassVar[tuple[str, ...]]  # that the console may send to a server

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.password = secrets.token_hex(16)
        self.nodes_at = {address: id for id, address in cluster.addresses.items()}
        self.settings: dict[str, str] = {}  # that actions can change
        self.written: set[tuple[str, str]] = set()
        self.clients: list[Client] = []
        self.admin, self.application = self.client(), self.client()
        cluster.spawn(self._close_at_the_end())

    def client(self, port: int = PORT, user: str = "default") -> Client:
        password = self.password if user == "default" else "none"
        self.clients.append(Client(self.cluster, port, user, password))
        return self.clients[-1]

    def server(self, id: str, *lines: str) -> Launch:
        """A server with these further lines in its configuration file."""
        common = ('save ""', f"primaryauth {self.password}", "repl-diskless-sync-delay 0", *BOUNDS)
        path = self.configure(id, "valkey.conf", PORT, self.commands, (*common, *lines))
        options = (word for name, value in self.settings.items() for word in (f"--{name}", value))
        return Launch(program=VALKEY, arguments=[path, *options])

    def configure(
        self, id: str, name: str, port: int, commands: Iterable[str], lines: Sequence[str]
    ) -> str:
        """Returns the file's path. It is written only once, because Valkey rewrites it."""
        path, address = f"/data/{name}", self.cluster.addresses[id]
        rights = " ".join(f"+{one.lower().replace(' ', '|')}" for one in commands)
        common = (
            f"bind {address}",
            f"bind-source-addr {address}",
            f"port {port}",
            "dir /data",
            "maxclients 64",
            f"requirepass {self.password}",
            # It cannot publish to __sentinel__:hello, through which Sentinels configure each other.
            f"user student on nopass ~* &[^_]* -@all {rights} (&* +subscribe +psubscribe)",
        )
        if (id, name) not in self.written:
            self.written.add((id, name))
            text, server = "\n".join((*lines, *common, "")), self.cluster.machines[id]
            server.jail.write(path, text)
            server.show_configuration({path: text.replace(self.password, "(hidden)")})
        return path

    async def change_setting(self, name: str, value: str) -> None:
        """On all servers. One that is down gets it on its next command line."""
        self.settings[name] = value
        text = "\n".join(f"{name} {value}" for name, value in self.settings.items())
        running = [id for id in self.cluster.servers if self.cluster.status(id) != DOWN]
        for id in running:
            self.cluster.machines[id].show_configuration({"After CONFIG SET": text})
        await asyncio.gather(*(self.admin.call(id, "CONFIG", "SET", name, value) for id in running))

    async def _close_at_the_end(self) -> None:
        try:
            await asyncio.Event().wait()
        finally:
            for client in self.clients:
                client.close()
