"""`manage.py real LAB`: plays a scenario or a file of commands on real servers, without a site."""

import argparse
import asyncio
import json
import sys
from collections.abc import Callable, Iterator, Mapping
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from labs.engine.chunks import Chunk
from labs.engine.events import Event, FaultEvent, NoteEvent
from labs.real import demonstrations, registry, scripts, transcripts
from labs.real.cluster import Cluster
from labs.real.definition import RealLab
from labs.real.verdicts import HistoryInvariant
from labs.sandbox.server.self_check import availability

HOLDS, VIOLATED, UNKNOWN = 0, 1, 2
COMPLETE = "The scenario is complete."


@dataclass(frozen=True, slots=True)
class Played:
    cluster: Cluster  # its `ending` is COMPLETE unless something went wrong
    chunks: list[Chunk]


def main(arguments: list[str], prog: str) -> int:
    parser = parser_of(prog)
    options = parser.parse_args(arguments)
    lab = registry.labs()[options.lab]
    if options.commands:
        check_commands(parser, lab, options)
    elif options.json or options.node:
        parser.error("--json and --node need --commands")
    elif not options.record and options.scenario not in lab.scripts:
        parser.error(f"--scenario must be one of {', '.join(lab.scripts)}")
    if not (found := availability()):
        print(f"{prog}: {found.reason} {found.remedy}", file=sys.stderr)
        return UNKNOWN
    if options.record:
        return record(lab)
    if options.commands:
        return type_commands(lab, options)
    played = asyncio.run(play(lab, options.scenario, on_event=lambda one: say(lab, one)))
    return conclude(played.cluster)


def parser_of(prog: str) -> argparse.ArgumentParser:
    listed = (f"  {lab.slug}: {', '.join(lab.scripts)}" for lab in registry.labs().values())
    parser = argparse.ArgumentParser(
        prog=prog,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        description="Play a scenario on real servers and check what their clients saw.\nThe exit "
        "status is 1 if a guarantee was violated, and 2 if there is no verdict.",
        epilog="scenarios:\n" + "\n".join(listed),
    )
    parser.add_argument("lab", choices=registry.labs())
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--scenario", metavar="NAME")
    what.add_argument("--record", action="store_true", help="make the shipped recordings again")
    what.add_argument(
        "--commands",
        metavar="FILE",
        type=read_commands,
        help="send each line to the lab's first console, and exit with 0 once all are answered",
    )
    parser.add_argument("--node", help="the server that gets the commands (default: the first)")
    parser.add_argument(
        "--json", action="store_true", help="print line, output and refused for each command"
    )
    return parser


def read_commands(path: str) -> str:
    try:
        text = Path(path).read_text(encoding="utf-8-sig")
    except (OSError, UnicodeError) as error:
        raise argparse.ArgumentTypeError(f"cannot read {path}: {error}") from error
    return text or "\n"


def check_commands(
    parser: argparse.ArgumentParser, lab: RealLab, options: argparse.Namespace
) -> None:
    if not lab.consoles:
        parser.error(f"{lab.slug} has no console")
    nodes = lab.setup(lab.fill_parameters({})).nodes
    servers = lab.consoles[0].nodes or [id for id, node in nodes.items() if node.kind == "server"]
    options.node = options.node or servers[0]
    if options.node not in (*servers, *lab.selectors):
        parser.error(f"--node must be one of {', '.join((*servers, *lab.selectors))}")


def type_commands(lab: RealLab, options: argparse.Namespace) -> int:
    async def script(user: scripts.Operator) -> None:
        lines = transcripts.read_lines(options.commands)
        async for entry in transcripts.type_lines(user, options.node, lines):
            shown = map(printable, f"$ {entry.line}\n{entry.output}".rstrip().split("\n"))
            print(json.dumps(asdict(entry)) if options.json else "\n".join(shown), flush=True)

    played = asyncio.run(play(lab, lab.figures[0].scenario, script=script))
    if played.cluster.ending != COMPLETE:
        print(printable(played.cluster.ending), file=sys.stderr)
        return UNKNOWN
    return HOLDS


async def play(
    lab: RealLab,
    scenario: str,
    parameters: Mapping[str, Any] | None = None,
    *,
    script: scripts.Script | None = None,
    pause_s: float = 0,
    on_event: Callable[[Event], None] = lambda event: None,
) -> Played:
    """Run a scenario to the end of its script, or of another `script`."""

    async def perform() -> None:
        await scripts.play(cluster, script or lab.scripts[scenario], pause_s)
        await asyncio.sleep(2 * pause_s)
        cluster.end(COMPLETE)

    chunks, is_last = [], False
    settings = {**lab.scenario(scenario).parameters, **(parameters or {})}
    async with Cluster(lab, settings) as cluster:
        cluster.spawn(perform()).add_done_callback(
            lambda _: cluster.end("The script did not reach its end.")
        )
        while not is_last:
            events = cluster.events
            chunks.append(await cluster.next_chunk())
            is_last = bool(cluster.ending)
            for event in events:
                on_event(event)
    return Played(cluster, chunks)


def record(lab: RealLab) -> int:
    for figure, scenario in lab.demonstrations.items():
        played = asyncio.run(play(lab, scenario, pause_s=scripts.WATCHED_PAUSE_S))
        if played.cluster.ending != COMPLETE:
            print(f"{scenario}: {played.cluster.ending}", file=sys.stderr)
            return UNKNOWN
        print(demonstrations.write(lab, figure, played.chunks))
    return HOLDS


def say(lab: RealLab, event: Event) -> None:
    for line in lines_of(lab, event):
        print(f"{event.t_us / 1e6:6.2f} s  {printable(line)}", flush=True)


def lines_of(lab: RealLab, event: Event) -> Iterator[str]:
    if isinstance(event, FaultEvent) and event.name != "console":
        yield event.text
    if not isinstance(event, NoteEvent):
        return
    if event.name == "typed":
        yield f"{event.node} $ {event.fields['line']}"
    elif event.name == "printed":
        text = transcripts.text_of(event.fields["block"])
        yield from (f"    {line}" for line in text.split("\n"))
    elif not (note := lab.notes[event.name]).get("quiet"):
        yield note["text"].format_map({"node": event.node, **event.fields})


def printable(line: str) -> str:
    """A server's bytes must not control the terminal."""
    return "".join(one if one.isprintable() else " " for one in line)


def conclude(cluster: Cluster) -> int:
    """Print the verdicts with their evidence, and return the exit status."""
    print(f"\n{' and '.join(map(str, cluster.installed.values()))}")
    violated, undecided = False, cluster.ending != COMPLETE
    for invariant in cluster.invariants:
        verdict = invariant.verdict if isinstance(invariant, HistoryInvariant) else None
        if invariant.violated:
            violated = violated or invariant.name not in cluster.lab.transient
            lines = [f"{invariant.title}: violated. {invariant.violated.text}"]
            if verdict and verdict.text not in invariant.violated.text:
                lines += ["", *verdict.text.split("\n")]
        elif verdict and verdict.outcome == "unknown":
            undecided, lines = True, [f"{invariant.title}: unknown. {verdict.text}"]
        else:
            lines = [f"{invariant.title}: holds."]
        print("\n".join(map(printable, lines)))
    if cluster.ending != COMPLETE:
        print(printable(cluster.ending), file=sys.stderr)
    return VIOLATED if violated else UNKNOWN if undecided else HOLDS
