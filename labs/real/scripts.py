"""Scripts play a scenario as a student would. Real timing varies, so they wait for what happens."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any, cast

from labs.engine.commands import resolve
from labs.engine.events import NoteEvent
from labs.real.cluster import Cluster
from labs.real.errors import CommandError

WAIT_S = 60
WATCHED_PAUSE_S = 1.5


class Operator:
    """`pause_s` passes before each step, so that somebody can follow."""

    def __init__(self, cluster: Cluster, pause_s: float = 0) -> None:
        self.cluster, self.pause_s = cluster, pause_s
        self.position = len(cluster.history)  # `see` looks at the notes from here on

    async def do(self, action: str, /, **args: Any) -> None:
        await asyncio.sleep(self.pause_s)
        self.position = len(self.cluster.history)
        self.cluster.command(action, args)

    async def type(self, node: str, line: str, *, console: str = "", wait: bool = True) -> None:
        """Enter a line, and `wait` until it has been answered."""
        console = console or next(iter(self.cluster.terminals))
        await self.do("console", console=console, node=node, line=line)
        if wait:
            await self.cluster.terminals[console].lines.join()

    async def see(self, name: str) -> NoteEvent:
        """The next note of this name since the last step."""
        history = self.cluster.history

        def is_found() -> bool:
            while self.position < len(history):
                event, self.position = history[self.position], self.position + 1
                if isinstance(event, NoteEvent) and event.name == name:
                    return True
            return False

        await self.until(is_found, f"the note {name}")
        return cast(NoteEvent, history[self.position - 1])

    async def find(self, selector: str) -> str:
        """The first node that one of the lab's selectors means, once there is one."""
        await self.until(lambda: resolve(self.cluster, selector), f"a {selector}")
        return resolve(self.cluster, selector)[0]

    async def until(self, condition: Callable[[], object], what: str) -> None:
        try:
            async with asyncio.timeout(WAIT_S):
                await self.cluster.until(condition)
        except TimeoutError as error:
            raise CommandError(f"The scenario waited in vain for {what}.") from error


Script = Callable[[Operator], Awaitable[None]]


async def play(cluster: Cluster, script: Script, pause_s: float = 0) -> None:
    await cluster.healthy.wait()
    await script(Operator(cluster, pause_s))
