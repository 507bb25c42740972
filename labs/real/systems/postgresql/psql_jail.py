"""Runs the real psql, which prints results and knows the queries behind its describing commands.

psql has commands for files and shells, so it gets a jail of its own that contains neither a shell
nor a server. The only thing that it can connect to is this module, which plays the server and lets
the console answer each query. SQL reaches psql as the argument of -c, which it sends on unread.
"""

import asyncio
import socket
from collections.abc import Awaitable, Callable, Sequence
from contextlib import closing

from labs.real import limits
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.programs import Program
from labs.real.systems.postgresql.client import DATABASE, encode_message
from labs.sandbox.jail.errors import JailError
from labs.sandbox.server.jail import ServerJail, ServerLimits

LIMITS = ServerLimits(disk_mb=1, heap_mb=64, processor_s=5)
QUERY_BYTES_MAX = 64 << 10
# The server's messages in answer to a query, up to and including ReadyForQuery.
Answerer = Callable[[str], Awaitable[bytes]]


class PsqlJail:
    """The consoles of a cluster share it. It starts when one of them first needs it."""

    def __init__(self, cluster: Cluster, program: Program) -> None:
        self.cluster, self.program = cluster, program
        self.jail: ServerJail | None = None

    async def run(self, commands: Sequence[str], answer: Answerer) -> str:
        """What psql prints for these commands, cut a little after the limit of a console."""
        try:
            jail = await self.open()
            with closing(await jail.new_socket()) as listener:
                listener.bind(("127.0.0.1", 0))
                listener.listen()
                await self.start(jail, commands, listener.getsockname()[1])
                reader, writer = await accept(listener)  # the agent has connected psql's output
                serving = asyncio.ensure_future(self.serve(listener, answer))
                try:
                    return await read_output(reader, serving)
                finally:
                    serving.cancel()
                    writer.close()  # psql ends when it finds its sockets closed
        except JailError as error:
            raise CommandError("psql could not be started.") from error

    async def open(self) -> ServerJail:
        if self.jail is None or self.jail.closed:
            read_only = self.cluster.installed[self.program].read_only
            self.jail = ServerJail(read_only=read_only, limits=LIMITS)
            self.cluster.spawn(close_at_the_end(self.jail))
        await asyncio.shield(self.jail.locked)
        return self.jail

    async def start(self, jail: ServerJail, commands: Sequence[str], port: int) -> None:
        installed = self.cluster.installed[self.program]
        server = f"hostaddr=127.0.0.1 port={port} user=student dbname={DATABASE}"
        options = [
            "--no-psqlrc",
            "--quiet",
            f"--dbname={server} sslmode=disable gssencmode=disable",
        ]
        options += [f"--command={command}" for command in commands]
        program = str(installed.path.with_name("psql"))
        await jail.start("", [program, *options], installed.environment | {"HOME": "/data"}, port)

    async def serve(self, listener: socket.socket, answer: Answerer) -> None:
        """Plays the server for one connection. Any message but a simple query ends it."""
        settings = {
            "server_version": self.cluster.installed[self.program].version,
            "client_encoding": "UTF8",
            "standard_conforming_strings": "on",
        }
        reader, writer = await accept(listener)
        with closing(writer):
            await read_body(reader)
            writer.write(encode_message(b"R", bytes(4)))
            for name, value in settings.items():
                writer.write(encode_message(b"S", f"{name}\0{value}\0".encode()))
            writer.write(encode_message(b"Z", b"I"))
            while await reader.read(1) == b"Q":
                query = (await read_body(reader))[:-1].decode(errors="replace")
                writer.write(await answer(query))


async def accept(listener: socket.socket) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    connection, _ = await asyncio.get_running_loop().sock_accept(listener)
    return await asyncio.open_connection(sock=connection)


async def read_body(reader: asyncio.StreamReader) -> bytes:
    length = int.from_bytes(await reader.readexactly(4))
    if not 4 <= length <= QUERY_BYTES_MAX:
        raise CommandError("The query of psql is too long.")
    return await reader.readexactly(length - 4)


async def read_output(reader: asyncio.StreamReader, serving: asyncio.Future[None]) -> str:
    """Raises what made `serving` fail, since psql can only tell that it lost its connection."""
    try:
        output = await reader.readexactly(limits.OUTPUT_BYTES_MAX + 1)
    except asyncio.IncompleteReadError as end:
        output = end.partial
    if serving.done():
        serving.result()
    return output.decode(errors="replace").rstrip("\n")


async def close_at_the_end(jail: ServerJail) -> None:
    with closing(jail):
        await asyncio.Event().wait()
