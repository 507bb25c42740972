"""Types a list of commands into a lab's first console, and collects what each one printed."""

import asyncio
import json
from collections import deque
from collections.abc import AsyncIterator, Iterable, Iterator
from dataclasses import dataclass

from labs.engine.errors import ParameterError
from labs.engine.events import NoteEvent
from labs.real import limits
from labs.real.console import Block, Plan, Table, Terminal, read_line
from labs.real.scripts import Operator

LAST_OUTPUT_S = 0.3  # for a watch to print what the last command did


@dataclass(frozen=True, slots=True)
class Entry:
    line: str
    output: str
    refused: bool  # by the console or by the server


def read_lines(text: str) -> Iterator[str]:
    """A line that is a JSON string stands for its value, so that it can hold several lines."""
    for line in text.removesuffix("\n").split("\n"):
        try:
            yield json.loads(line) if line.startswith('"') else line
        except ValueError:
            yield line


async def type_lines(user: Operator, node: str, lines: Iterable[str]) -> AsyncIterator[Entry]:
    """In the order of the lines. A command that waits keeps running until the last line has been
    answered, or until the console needs its place. An empty line counts only inside a command.
    """
    terminal = next(iter(user.cluster.terminals.values()))
    running = terminal.shell.jobs
    pending: deque[tuple[str, range, str]] = deque()  # each with its jobs, or why it has none
    for line in lines:
        if not line.strip() and not terminal.shell.is_reading:
            continue
        if len(running) == limits.DETACHED_MAX:
            await stop_job(user, terminal, min(running))
        first, error = terminal.latest.number + 1, ""
        try:
            await user.type(node, read_line(line if line.strip() else "\n"))
        except ParameterError as refusal:
            error = str(refusal)
        pending.append((line, range(first, terminal.latest.number + 1), error))
        while pending and not any(number in running for number in pending[0][1]):
            yield collect(user, *pending.popleft())
    if running:
        await asyncio.sleep(LAST_OUTPUT_S)
    for number in sorted(running, reverse=True):
        await stop_job(user, terminal, number)
    for rest in pending:
        yield collect(user, *rest)


async def stop_job(user: Operator, terminal: Terminal, number: int) -> None:
    await user.do("interrupt", console=terminal.shell.name, job=number)
    await user.until(lambda: number not in terminal.shell.jobs, "a command to stop")


def collect(user: Operator, line: str, jobs: range, error: str) -> Entry:
    console = next(iter(user.cluster.terminals))
    notes = [
        event.fields
        for event in user.cluster.history
        if isinstance(event, NoteEvent)
        and event.fields.get("console") == console
        and event.fields.get("job") in jobs
    ]
    output = "\n".join(text_of(fields["block"]) for fields in notes if "block" in fields)
    return Entry(line, error or output, bool(error) or any(note.get("refused") for note in notes))


def text_of(block: Block) -> str:
    if isinstance(block, Table):
        rows = (" | ".join(cell or "" for cell in row) for row in block.rows)
        return "\n".join([" | ".join(block.columns), *rows])
    if isinstance(block, Plan):
        return "\n".join(f"{'  ' * step.depth}{step.label} {step.detail}" for step in block.steps)
    return block.text
