"""A running cluster of real servers. It lives in one event loop, and ends with its `async with`.

    async with Cluster(lab, parameters) as cluster:
        while not cluster.ending:
            chunk = await cluster.next_chunk()

The engine's faults work here as they do in a simulation. They change the status of a node or the
condition of a link in the journal, and this class makes the real servers and the proxy follow.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from labs.engine import commands
from labs.engine.chunks import Chunk
from labs.engine.process import DOWN, Process
from labs.real import limits, programs
from labs.real.console import Terminal
from labs.real.errors import ClusterError, CommandError
from labs.real.journal import Journal
from labs.real.proxy import Proxy, Streams
from labs.real.server import Server
from labs.sandbox.jail.errors import JailError

if TYPE_CHECKING:
    from labs.real.definition import RealLab

log = logging.getLogger(__name__)

POLL_S = 0.05
HURRIED_CHUNK_S = 0.02  # the shortest chunk, however much a console prints
TIME_IS_UP = f"The cluster has stopped, because a run lasts {limits.RUN_S // 60} minutes."
IDLE = f"The cluster has stopped, because nobody used it for {limits.IDLE_S // 60} minutes."
FAILED = "The cluster has stopped because of an error in the site."


class Cluster(Journal):
    lab: RealLab

    def __init__(self, lab: RealLab, parameters: Mapping[str, Any]) -> None:
        super().__init__(lab, parameters)
        self.addresses = {id: f"127.0.0.{11 + number}" for number, id in enumerate(self.servers)}
        self.installed: dict[programs.Program, programs.Installed] = {}
        self.machines: dict[str, Server] = {}
        self.proxy = Proxy(self, self.addresses, lambda id: self.machines[id].jail.new_socket())
        self.tasks: set[asyncio.Future[Any]] = set()
        self.healthy, self.hurried = asyncio.Event(), asyncio.Event()
        self.used_us = 0  # the moment of the last command
        self.ending = ""  # why it cannot go on
        self.system: Any = lab.system(self)
        self.terminals = {
            one.name: Terminal(one.shell(self.system, one.name)) for one in lab.consoles
        }

    async def __aenter__(self) -> Cluster:
        self.spawn(self._run())
        return self

    async def __aexit__(self, *_: object) -> None:
        self.proxy.close()
        for task in self.tasks:
            task.cancel()
        try:
            if self.tasks:
                await asyncio.wait(self.tasks, timeout=1)
        finally:
            for server in self.machines.values():
                server.jail.close()

    # For whoever records it

    async def next_chunk(self) -> Chunk:
        with suppress(TimeoutError):
            async with asyncio.timeout(limits.CHUNK_S):
                await asyncio.sleep(HURRIED_CHUNK_S)
                await self.hurried.wait()
        self.hurried.clear()
        if self.now_us >= limits.RUN_S * 1e6:
            self.end(TIME_IS_UP)
        elif self.healthy.is_set() and self.now_us - self.used_us >= limits.IDLE_S * 1e6:
            self.end(IDLE)
        for invariant in self.invariants if self.ending else ():
            if invariant.every_us and not invariant.violated:  # a last look at the whole history
                self._judge(invariant, invariant.tick(self))
        return self.cut_chunk()

    def command(self, action: str, args: Mapping[str, Any], seq: int = 0) -> None:
        """Carry out an action now. Raises ParameterError."""
        checked = self.lab.check_action(action, args, self.parameters)
        with self.instant():
            self.used_us = self.now_us
            commands.apply(self, commands.Command(seq, self.now_us, action, checked))

    def end(self, why: str) -> None:
        self.ending = self.ending or why
        self.hurry()

    # For systems

    async def connect(self, id: str, port: int) -> Streams:
        """A client's connection to a server. It is not affected by cuts. Raises OSError."""
        return await self.proxy.connect(id, port)

    def spawn(self, work: Awaitable[Any]) -> asyncio.Future[Any]:
        """Run it in the background until the cluster ends. CommandError and OSError are shown to
        the student, and any other exception ends the cluster.
        """
        task = asyncio.ensure_future(work)
        self.tasks.add(task)
        task.add_done_callback(self._finished)
        return task

    async def until(self, condition: Callable[[], object]) -> None:
        while not condition():
            await asyncio.sleep(POLL_S)

    def hurry(self) -> None:
        """End the chunk early, because somebody is waiting for what it has."""
        self.hurried.set()

    # What faults do

    def set_status(self, process: Process, status: str) -> None:
        before = process.status
        super().set_status(process, status)
        if status == DOWN:
            self.proxy.killed(process.id)
        self.machines[process.id].change(before, status)

    def worsen(self, pairs: list[tuple[str, str]], **condition: Any) -> None:
        super().worsen(pairs, **condition)
        self.proxy.links_changed()

    def mend(self, pairs: list[tuple[str, str]]) -> None:
        super().mend(pairs)
        self.proxy.links_changed()

    # Its life

    async def _run(self) -> None:
        template = await self._install()
        self._report_stage("servers")
        try:
            async with asyncio.timeout(limits.START_S):
                await self._start_servers(template)
                self.spawn(self._audit())
                await self.system.prepare()
        except (OSError, EOFError, CommandError) as error:
            down = [one for id, one in self.machines.items() if self.status(id) == DOWN]
            why = f"{down[0].id} said: {down[0].last_line}" if down else str(error)
            raise ClusterError(f"The cluster did not become healthy. {why}".strip()) from error
        versions = " and ".join(map(str, self.installed.values()))
        self.report(self.servers[0], "healthy", versions=versions)
        self.used_us = self.now_us
        self.healthy.set()
        for terminal in self.terminals.values():
            self.spawn(terminal.serve())
        await self.system.workload()

    async def _install(self) -> Path | None:
        """The folder of the template, if the lab has one."""
        try:
            for program in self.lab.programs:
                found = await asyncio.to_thread(programs.find, program)
                if found is None:
                    self.report(self.servers[0], "fetching", program=program.title)
                    report = partial(self._report_stage, program=program.title)
                    found = await programs.fetch(program, report)
                self.installed[program] = found
            if (template := self.lab.template) is None:
                return None
            installed = self.installed[template.program]
            self._report_stage("data")
            return await asyncio.to_thread(programs.built, template, installed)
        except OSError as error:
            raise ClusterError(f"The programs cannot be installed: {error.strerror}.") from error

    def _report_stage(self, stage: str, done: int = 0, total: int = 0, program: str = "") -> None:
        self.report(
            self.servers[0], "starting", stage=stage, done=done, total=total, program=program
        )

    async def _start_servers(self, template: Path | None) -> None:
        for id in self.servers:
            self.machines[id] = Server(self, id, template)
        described = {id: self.system.machine(id) for id in self.servers}
        for id, server in self.machines.items():
            await server.jail.locked
            for path, text in described[id].files.items():
                await server.write(path, text)
            for other in self.servers:
                for port, decoder in described[other].ports.items() if other != id else ():
                    await self.proxy.listen(id, other, port, decoder)
        for id, server in self.machines.items():
            if described[id].running:
                server.start()
            else:
                self.crash(self.processes[id])
            self.spawn(server.watch())

    async def _audit(self) -> None:
        while True:
            await asyncio.sleep(limits.AUDIT_S)
            for id, server in self.machines.items():
                if server.jail.closed:
                    raise ClusterError(f"The cluster has stopped, because the jail of {id} ended.")
                if excess := server.jail.excess():
                    raise ClusterError(f"The cluster has stopped, because {id} used {excess}.")

    def _finished(self, task: asyncio.Future[Any]) -> None:
        self.tasks.discard(task)
        error = None if task.cancelled() else task.exception()
        if isinstance(error, ClusterError | JailError):
            self.end(str(error))
        elif isinstance(error, CommandError | OSError | EOFError):
            text = str(error)[: limits.LINE_MAX] or "A server did not answer."
            self.report(self.servers[0], "trouble", text=text)
        elif error:
            log.error("A cluster of %s failed.", self.lab.slug, exc_info=error)
            self.end(FAILED)
