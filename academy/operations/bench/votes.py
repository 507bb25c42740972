"""A class that votes within a few seconds, as the phones of a lecture do.

Each phone waits until its socket announces the poll, fetches it, and sends one choice.
"""

import asyncio
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from http.cookies import SimpleCookie
from typing import Any

from websockets.asyncio.client import connect
from websockets.typing import Origin

from academy.operations.bench.stream import SPREAD_S, percentiles
from academy.operations.bench.student import Student, Visit
from academy.operations.bench.usage import Usage

VOTING_S = 10
ANNOUNCED_S_MAX = 60
HIDDEN_FIELD = re.compile(r'<input type="hidden" name="(\w+)" value="([^"]*)"')
LETTERS = "ABCD"


class Ballot:
    def __init__(self, options: dict[str, Any], class_id: int, cookies: list[str]) -> None:
        self.options, self.class_id = options, class_id
        self.path = f"/classes/{class_id}/lecture/poll/"
        self.visits: list[Visit] = []
        self.phones = [self.open_phone(cookie) for cookie in cookies]
        self.threads = ThreadPoolExecutor(len(cookies))

    def open_phone(self, cookie: str) -> Student:
        phone = Student(self.options["address"], self.visits, 0)
        phone.cookies = {name: morsel.value for name, morsel in SimpleCookie(cookie).items()}
        return phone

    async def visit(self, phone: Student, *request: Any) -> str:
        loop = asyncio.get_running_loop()
        return (await loop.run_in_executor(self.threads, phone.visit, *request)).decode()

    async def fetch_form(self, phone: Student, listening: asyncio.Barrier) -> dict[str, str]:
        url = f"{phone.address.replace('http', 'ws', 1)}/ws/classes/{self.class_id}/lecture/"
        browser: Any = {"additional_headers": {"Cookie": phone.cookie_header()}}
        async with connect(url, proxy=None, origin=Origin(phone.address), **browser) as socket:
            await listening.wait()
            async with asyncio.timeout(ANNOUNCED_S_MAX):
                while json.loads(await socket.recv())["kind"] != "poll":
                    pass
        return dict(HIDDEN_FIELD.findall(await self.visit(phone, "fetch", "GET", self.path)))

    async def vote(self, number: int, form: dict[str, str]) -> bool:
        await asyncio.sleep(VOTING_S * number / len(self.phones))
        fields = form | {"q1-choice": LETTERS[number % len(LETTERS)]}
        request = ("vote", "POST", f"{self.path}vote/", fields)
        return "Sent." in await self.visit(self.phones[number], *request)

    async def measure(self) -> dict[str, Any]:
        from academy.lectures import poll_store

        listening = asyncio.Barrier(len(self.phones) + 1)
        async with asyncio.TaskGroup() as group:
            fetches = []
            for phone in self.phones:
                fetches.append(group.create_task(self.fetch_form(phone, listening)))
                await asyncio.sleep(SPREAD_S)
            await listening.wait()
            usage = Usage(self.options["processes"])
            await asyncio.to_thread(poll_store.ask_unplanned, self.class_id, resumes=False)
        shown_at = time.monotonic()
        sent = await asyncio.gather(*(self.vote(n, one.result()) for n, one in enumerate(fetches)))
        poll = await asyncio.to_thread(poll_store.load_poll, self.class_id)
        assert poll is not None
        return {
            "on_every_phone_s": round(shown_at - usage.began, 1),
            "sent": len(sent),
            "sent_within_s": VOTING_S,
            "confirmed": sum(sent),
            "counted": await asyncio.to_thread(poll_store.count_votes, poll),
            "last_counted_s": round(time.monotonic() - shown_at, 1),
            "vote_ms": percentiles([one.ms for one in self.visits if one.what == "vote"]),
            "cpu_s": usage.count_seconds()["total"],
        }
