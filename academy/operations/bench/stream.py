"""N players on a running site, beside a bare echo through the same server, in one run. Prints JSON;
called by `academy.operations.bench.main`.
"""

import asyncio
import gc
import json
import math
import os
import random
import statistics
import sys
import time
from typing import Any

import django
import uvloop
from websockets.asyncio.client import connect

from academy.operations.bench.asgi import ECHO_PATH
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.usage import Usage
from labs.live.capacity import list_cores

FRAME_MS = 1000 / 60  # a player that stands still for longer than a frame has run out of chunks
ECHOES = 5  # sockets that only echo
ECHO_EVERY_S = 0.5
BEGIN_S = 60  # for all players to have their first chunk, or a place in the queue
SETTLE_S = 5
SPREAD_S = 0.03  # between two players that come


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    players = people(options)
    gc.disable()  # a pause of the players would count as a wait for the site
    result = uvloop.run(measure(options, players))
    print(json.dumps(result, indent=2))
    return 0


def people(options: dict[str, Any]) -> list[tuple[str, str]]:
    """For each player an account with a run of its own: the path of its socket and the cookie of
    its session.
    """
    from django.contrib.auth import get_user_model
    from django.test import Client

    from labs import runs

    made = []
    for number in range(options["players"]):
        user = get_user_model().objects.create_user(f"bench-{number}")
        client = Client()
        client.force_login(user)
        run = runs.create(user, options["lab"], options["scenario"], seed=number)
        made.append(
            (
                f"/ws/runs/{run.pk}/",
                "; ".join(f"{name}={morsel.value}" for name, morsel in client.cookies.items()),
            )
        )
    return made


async def measure(options: dict[str, Any], people: list[tuple[str, str]]) -> dict[str, Any]:
    address, seen = options["address"], Seen()
    sockets = address.replace("http", "ws", 1)
    echoed: list[float] = []
    players: dict[Player, asyncio.Task[None]] = {}
    for path, cookie in people:
        player = Player(
            sockets + path, {"Cookie": cookie}, address, seen, options["speed"], options["every"]
        )
        players[player] = asyncio.create_task(player.play(math.inf, asyncio.Event()))
        await asyncio.sleep(SPREAD_S)
    await all_answered(players)
    await asyncio.sleep(SETTLE_S)
    echoes = [asyncio.create_task(echo(sockets + ECHO_PATH, seen, echoed)) for _ in range(ECHOES)]
    usage = await asyncio.to_thread(Usage, options["processes"])
    seen.counting, started = True, time.monotonic()
    for player in players:  # from here on, each acts once in every period
        within_s = options["together"] or options["every"]
        player.next_command = started + random.uniform(0, within_s)  # noqa: S311
    await asyncio.sleep(options["seconds"])
    for player in players:
        player.settle()
    result = report(options, seen, echoed, time.monotonic() - started) | outcomes(players)
    result |= usage.report()
    playing = max(result["playing"], 1)
    result["processor_ms_per_player_s"] = round(result["cores_used"]["total"] * 1000 / playing, 2)
    for task in (tasks := [*players.values(), *echoes]):
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
    return result


async def all_answered(players: dict[Player, asyncio.Task[None]]) -> None:
    """Gives up after a while; the report counts the players that got nothing."""
    for _ in range(BEGIN_S):
        if all(one.index or one.queued or task.done() for one, task in players.items()):
            return
        await asyncio.sleep(1)


def outcomes(players: dict[Player, asyncio.Task[None]]) -> dict[str, Any]:
    failures = [
        repr(task.exception()) if task.done() else "neither a chunk nor a place in the queue came"
        for one, task in players.items()
        if task.done() or not (one.index or one.queued)
    ]
    queued = sum(one.queued and not task.done() for one, task in players.items())
    return {
        "playing": len(players) - queued - len(failures),
        "queued": queued,
        "failed_players": len(failures),
        "failures": sorted(set(failures))[:3],
    }


async def echo(url: str, seen: Seen, echoed: list[float]) -> None:
    async with connect(url, proxy=None) as socket:
        while True:
            sent = time.monotonic()
            await socket.send("x" * 200)
            await socket.recv()
            if seen.counting:
                echoed.append((time.monotonic() - sent) * 1000)
            await asyncio.sleep(ECHO_EVERY_S * random.uniform(0.5, 1.5))  # noqa: S311


def report(
    options: dict[str, Any], seen: Seen, echoed: list[float], passed: float
) -> dict[str, Any]:
    changed, bare = percentiles(seen.changed), percentiles(echoed)
    return {
        "players": options["players"],
        "seconds": round(passed, 1),
        "speed": options["speed"],
        "together_s": options["together"],
        "commands": len(seen.changed),
        "command_to_changed_chunk_ms": changed,
        "command_to_accepted_ms": percentiles(seen.accepted),
        "bare_echo_ms": bare,
        "ratio_p50": round(changed["p50"] / bare["p50"], 2)
        if changed and bare.get("p50")
        else None,
        "ratio_p95": round(changed["p95"] / bare["p95"], 2)
        if changed and bare.get("p95")
        else None,
        "underruns": sum(stall > FRAME_MS for stall in seen.stalls),
        "longest_stall_ms": round(max(seen.stalls, default=0), 1),
        "refused": len(seen.refused),
        "refusals": sorted(set(seen.refused))[:3],
        "chunks_per_player_per_s": round(seen.chunks / passed / options["players"], 3),
        "bytes_per_player_per_s": round(seen.wire_bytes / passed / options["players"]),
        "cores": len(list_cores()),
        "load_average": round(os.getloadavg()[0], 2),
    }


def percentiles(values: list[float]) -> dict[str, float]:
    if len(values) < 2:
        return {}
    cuts = statistics.quantiles(values, n=100, method="inclusive")
    return {
        name: round(cuts[at - 1], 1) for name, at in (("p50", 50), ("p95", 95), ("p99", 99))
    } | {"max": round(max(values), 1)}


if __name__ == "__main__":
    sys.exit(main())
