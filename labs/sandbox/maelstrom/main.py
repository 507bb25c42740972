"""The command: runs a trial with real processes, and prints what came of it."""

import asyncio
import signal
import sys
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

import msgspec

from labs.sandbox.maelstrom import process, store
from labs.sandbox.maelstrom.arguments import EXIT_UNUSABLE, read_options
from labs.sandbox.maelstrom.errors import Unusable
from labs.sandbox.maelstrom.options import Options
from labs.sandbox.maelstrom.report import report
from labs.sandbox.maelstrom.results import results_of
from labs.sandbox.maelstrom.serving import serve
from labs.sandbox.maelstrom.trial import Trial

EXITS: Final = {"holds": 0, "violated": 1, "unknown": 2}
STOP_SIGNALS: Final = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT)


class Stopped(Exception):
    def __init__(self, number: int) -> None:
        self.number = number


def main(arguments: list[str], command: str) -> int:
    """`command` is what the user typed before the arguments. Returns the exit code."""
    try:
        if arguments[:1] == ["serve"]:
            return serve(arguments[1:], command)
        return repeat(read_options(arguments, command))
    except (Unusable, OSError) as cause:
        print(f"{command}: {cause}", file=sys.stderr)
        return EXIT_UNUSABLE
    except (Stopped, KeyboardInterrupt) as stop:
        print("\nThe test and its nodes were stopped. There is no verdict.", file=sys.stderr)
        return 128 + (stop.number if isinstance(stop, Stopped) else signal.SIGINT)


def repeat(options: Options) -> int:
    """Each test has the next seed. As in Maelstrom, the first that does not hold is the last."""
    seeds = range(options.seed, options.seed + options.test_count)
    return next(filter(None, (examine(replace(options, seed=seed)) for seed in seeds)), 0)


def examine(options: Options) -> int:
    folder = store.new_folder(options.store, options.workload)
    trial = Trial(options)
    nodes = "1 node" if options.node_count == 1 else f"{options.node_count} nodes"
    trial.console.progress(f"Testing {options.workload} on {nodes} with --seed {options.seed}.")
    try:
        asyncio.run(run(trial, folder))
    finally:
        store.write_lines(folder / "history.jsonl", trial.history.rows())
    trial.console.progress("Checking the history.\n")
    results = results_of(trial)
    as_json = msgspec.json.format(msgspec.json.encode(results))
    (folder / "results.json").write_bytes(as_json + b"\n")
    print(as_json.decode() if options.json else report(results, folder))
    return EXITS[results.verdict]


async def run(trial: Trial, folder: Path) -> None:
    for number in STOP_SIGNALS:
        if signal.getsignal(number) != signal.SIG_IGN:  # as it is under nohup
            asyncio.get_running_loop().add_signal_handler(number, trial.abort, Stopped(number))
    await trial.run(partial(process.running, folder))
