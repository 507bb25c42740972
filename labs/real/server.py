"""One server of a real cluster: its jail, the programs in it, and their log."""

import asyncio
import logging
import shlex
import signal
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from labs.engine.process import DOWN, PAUSED, UP
from labs.real import limits
from labs.real.system import Launch
from labs.sandbox.server.jail import ServerJail

if TYPE_CHECKING:
    from labs.real.cluster import Cluster

log = logging.getLogger(__name__)

PROBE_TIMEOUT_S = 2


class Server:
    def __init__(self, cluster: Cluster, id: str, template: Path | None) -> None:
        self.cluster, self.id = cluster, id
        self.lines = limits.Allowance(limits.LOG_LINES_PER_S, limits.LOG_LINES_BURST)
        self.last_line = ""
        self.tools: dict[str, asyncio.Future[int]] = {}
        self.jail = ServerJail(
            read_only=[path for one in cluster.installed.values() for path in one.read_only],
            template=template,
            limits=cluster.lab.limits,
            on_line=self._printed,
            on_exit=self._exited,
        )

    def change(self, before: str, status: str) -> None:
        """Make the processes follow a change of the node's status."""
        if status == DOWN:
            self.jail.kill()
            for tool in self.tools.values():
                tool.set_result(-signal.SIGKILL)
            self.tools.clear()
        elif before == DOWN:
            self.start()
        else:
            self.jail.signal(signal.SIGSTOP if status == PAUSED else signal.SIGCONT)

    def start(self) -> None:
        launches = self.cluster.system.machine(self.id).launches
        for launch in launches:
            self.cluster.spawn(self._launch(launch))
        commands = (
            " \\\n  ".join([_command(one), *map(shlex.quote, one.arguments)]) for one in launches
        )
        self.show_configuration({"Command line": "\n".join(commands)})

    def show_configuration(self, texts: Mapping[str, str]) -> None:
        """Each text replaces the earlier one with the same title."""
        for title, text in texts.items():
            self.cluster.report(self.id, "configured", title=title, text=text)

    async def write(self, path: str, text: str) -> None:
        """Write a file on the disk, and show it as configuration."""
        await self.jail.write(path, text)
        self.show_configuration({path: text})

    async def run(self, tool: Launch) -> int:
        """Run a tool in the jail and return its exit status. Its output goes to the log."""
        ended = self.tools[_name(tool)] = asyncio.get_running_loop().create_future()
        await self._launch(tool)
        return await asyncio.shield(ended)

    async def watch(self) -> None:
        cluster = self.cluster
        while True:
            if cluster.status(self.id) == UP:
                try:
                    async with asyncio.timeout(PROBE_TIMEOUT_S):
                        fields = await cluster.system.probe(self.id)
                    if cluster.status(self.id) != DOWN:
                        cluster.update(self.id, **fields)
                except Exception:  # the server is starting or stuck, or its answer is nonsense
                    log.debug("The probe of %s failed.", self.id, exc_info=True)
            await asyncio.sleep(cluster.system.probe_s)

    def _launch(self, launch: Launch) -> asyncio.Future[None]:
        installed = self.cluster.installed[launch.program]
        path = installed.path.with_name(launch.command) if launch.command else installed.path
        environment = {**installed.environment, **launch.environment}
        return self.jail.start(_name(launch), [str(path), *launch.arguments], environment)

    def _printed(self, line: str) -> None:
        self.last_line = line[: limits.LOG_LINE_MAX]
        if self.lines.take():
            self.cluster.note(self.id, "log", {"line": self.last_line})
        else:
            self.cluster.limit("log", f"{self.id} logs too much, so some lines are left out.")
        try:
            self.cluster.system.on_log(self.id, line)
        except Exception:  # the line may be anything
            log.debug("A log line of %s was not understood.", self.id, exc_info=True)

    def _exited(self, name: str, status: int) -> None:
        if tool := self.tools.pop(name, None):
            tool.set_result(status)
        elif self.cluster.status(self.id) != DOWN:
            self.cluster.report(self.id, "exited", program=name, status=status)
            self.cluster.crash(self.cluster.processes[self.id])


def _command(launch: Launch) -> str:
    return launch.command or launch.program.command


def _name(launch: Launch) -> str:
    return launch.name or _command(launch)
