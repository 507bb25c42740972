"""The same class on the same site in two ways: following one presenter, then each with a run of
their own. In between, it votes. Prints JSON; called by `academy.operations.bench.main`.
"""

import asyncio
import json
import math
import os
import sys
import time
from collections.abc import Awaitable, Callable
from typing import Any

import django
import uvloop
from websockets.asyncio.client import ClientConnection, connect

from academy.operations.bench.enrolment import instructor_cookie
from academy.operations.bench.player import Player, Seen
from academy.operations.bench.stream import (
    FRAME_MS,
    SETTLE_S,
    SPREAD_S,
    all_answered,
    outcomes,
    people,
    percentiles,
)
from academy.operations.bench.usage import Usage
from academy.operations.bench.votes import Ballot
from labs.live.capacity import list_cores

LOOK_S, REPEAT_S = 0.1, 4  # as in static/js/lecture/


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    students = people(options | {"players": options["students"], "scenario": None})
    hall = Hall(options, students, lecture_for_all(options["lab"]), instructor_cookie())
    result = uvloop.run(hall.compare())
    print(json.dumps(result, indent=2))
    return 0 if result["votes"]["counted"] == result["votes"]["sent"] else 1


def lecture_for_all(lab: str) -> Any:
    from academy.accounts.models import User
    from academy.classes import members
    from academy.classes.models import JoinMethod
    from academy.insight.simulation import demonstration
    from academy.lectures import presenting
    from labs import catalog

    instructor = demonstration.instructor()
    school_class = demonstration.class_of("a lecture", instructor)
    for student in User.objects.filter(is_staff=False):
        members.enrol(school_class, student, JoinMethod.CODE)
    return presenting.begin(instructor, school_class, (lab, catalog.find(lab).scenarios[0].name))


class Follower(Player):
    """It reads the run, and neither asks nor acts. Cues set its playhead."""

    playing = False

    def look(self) -> None:
        pass

    def advance(self, now: float) -> None:
        if self.playing:
            super().advance(now)
        self.moved_at = now

    def answer(self, frame: dict[str, Any]) -> None:
        if frame["kind"] != "rewound":  # its chunk comes with it
            super().answer(frame)


class Hall:
    def __init__(
        self, options: dict[str, Any], students: list[tuple[str, str]], lecture: Any, cookie: str
    ) -> None:
        self.options, self.students, self.lecture, self.cookie = options, students, lecture, cookie
        self.sockets = options["address"].replace("http", "ws", 1)
        self.seen = Seen()
        self.cued: dict[int, float] = {}  # when the cue of a moment was sent
        self.cue_delays: list[float] = []
        self.on_heat_map = 0

    async def compare(self) -> dict[str, Any]:
        shown = f"/ws/runs/{self.lecture.run_id}/"
        followers = [self.player(Follower, shown, cookie) for _, cookie in self.students]
        following = await self.measure(
            [self.player(Player, shown, self.cookie), *followers], self.attend
        )
        following["presenter_to_follower_ms"] = percentiles(self.cue_delays)
        following["on_the_heat_map"] = self.on_heat_map
        cookies = [cookie for _, cookie in self.students]
        votes = await Ballot(self.options, self.lecture.school_class_id, cookies).measure()
        self.seen = Seen()
        playing = await self.measure([self.player(Player, *one) for one in self.students], play)
        return {
            **{name: self.options[name] for name in ("students", "seconds", "speed")},
            "followers": following,
            "votes": votes,
            "players": playing,
            "followers_to_players": round(following["site_cores"] / playing["site_cores"], 2),
            "cores": len(list_cores()),
            "load_average": round(os.getloadavg()[0], 2),
        }

    def player(self, kind: type[Player], path: str, cookie: str) -> Player:
        address, speed, every = (self.options[name] for name in ("address", "speed", "every"))
        return kind(self.sockets + path, {"Cookie": cookie}, address, self.seen, speed, every)

    async def measure(
        self, players: list[Player], behave: Callable[[Player], Awaitable[None]]
    ) -> dict[str, Any]:
        tasks, seen = {}, self.seen
        for player in players:
            tasks[player] = asyncio.ensure_future(behave(player))
            await asyncio.sleep(SPREAD_S)
        await all_answered(tasks)
        await asyncio.sleep(SETTLE_S)
        usage, seen.counting = Usage(self.options["processes"]), True
        await asyncio.sleep(self.options["seconds"])
        for player in players:
            player.settle()
        seen.counting, used = False, usage.report()
        result = outcomes(tasks) | {
            "site_cores": round(used["cores_used"]["total"] - used["cores_used"]["players"], 3),
            "commands": len(seen.changed),
            "chunks_for_each": round(seen.chunks / len(players), 1),
            "underruns": sum(stall > FRAME_MS for stall in seen.stalls),
        }
        for task in tasks.values():
            task.cancel()
        await asyncio.gather(*tasks.values(), return_exceptions=True)
        return result | used

    async def attend(self, player: Player) -> None:
        url = f"{self.sockets}/ws/classes/{self.lecture.school_class_id}/lecture/"
        browser: Any = {"additional_headers": player.headers, "origin": player.origin}
        async with (
            connect(url, proxy=None, ping_interval=None, **browser) as socket,
            asyncio.TaskGroup() as beside,
        ):
            await socket.send('{"kind": "position", "mode": "following"}')
            beside.create_task(play(player))
            if not isinstance(player, Follower):
                beside.create_task(self.present(player, socket))
            while True:
                self.hear(player, json.loads(await socket.recv()))

    def hear(self, player: Player, frame: dict[str, Any]) -> None:
        if frame["kind"] == "heat":
            self.on_heat_map = sum(count for _, _, count in frame["cells"])
        elif frame["kind"] == "cue" and isinstance(player, Follower):
            player.advance(now := time.monotonic())
            player.playing = frame["playing"]
            player.t_us = frame["t_us"] + frame["age_ms"] * 1000 * frame["speed"] * player.playing
            if self.seen.counting:
                self.cue_delays.append((now - self.cued[frame["t_us"]]) * 1000)

    async def present(self, player: Player, socket: ClientConnection) -> None:
        """A cue when the playhead stops or goes on, after each command, and every few seconds."""
        cue = {"kind": "cue", "lecture": str(self.lecture.pk), "run": str(self.lecture.run_id)}
        sent_at, told = -math.inf, (False, 0)
        while True:
            player.advance(now := time.monotonic())
            playing = player.command is None and not player.waiting
            state = playing, len(player.answered)
            if now - sent_at > REPEAT_S or state != told:
                sent_at, told, t_us = now, state, max(0, int(player.t_us))
                self.cued[t_us] = now
                playhead = {"t_us": t_us, "speed": player.speed, "playing": playing}
                await socket.send(json.dumps(cue | playhead))
            await asyncio.sleep(LOOK_S)


async def play(player: Player) -> None:
    await player.play(math.inf, asyncio.Event())


if __name__ == "__main__":
    sys.exit(main())
