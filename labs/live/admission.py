"""Who may have runs computed when the workers are full: first come, first served.

- A seat reserves processor time: what the owner's runs cost at their speeds (`costs`), and some
  for commands. A newcomer is admitted if that fits into the site's `capacity`, and if no jobs were
  late in the last few seconds.
- Seats belong to the owner of a run. So a reload, a branch, the next lab and everybody who watches
  one of the owner's runs wait for nothing.
- A seat grows only into free capacity, and never beyond a share of the site. An owner who asks for
  far more is limited to what the seat and the free capacity allow, so that nobody else stalls.
- Nobody who plays loses a seat. It is free a short time after the owner's last socket closed, or
  after some minutes in which nothing was computed.
- Seats and queue are in Redis, for all web processes. Each process repeats what it knows every
  second. So the seats of a dead process become free, and an empty Redis is filled again.
"""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any

import msgspec
import redis.asyncio
from django.conf import settings
from redis.exceptions import RedisError

from labs.live import capacity, costs, schedule
from labs.live.scripts import NOW, Script

RENEW_SECONDS = 1.0
GRACE_MS = 15_000  # a seat, and a place in the queue, outlast a reload
IDLE_SECONDS = 180  # at the slowest speed, a chunk lasts 100 s
PLAYING_SECONDS = 30  # a run that was not asked for so long is paused, and costs nothing
STAY_MS = 300_000  # how long a seat is kept, until that was measured
SHARE_OF_ONE_MAX = 0.2
EXCESS_MAX = 2  # an owner is limited who needs so many times what the seat reserves
# A command costs as much as so many virtual seconds, because its chunk is computed again. Seats
# reserve enough for a class whose students all act within the same few seconds.
COMMAND_S, TOGETHER_S = 2.6, 5
OVERDUE_MAX = 8  # with more late jobs the workers are full, whatever the seats say
LATE_FOR_MS = 3_000
CALLED_MAX = 10  # from the queue at once
FIXED_SEAT_MS = 3  # with LIVE_SEATS, a player takes one seat for so much work in each second

_CLAIM = Script(f"""{NOW}{costs.READ}
local SEEN, SEATS, SINCE = 'admission:seen', 'admission:seats', 'admission:since'
local QUEUE, TOTALS, LATE = 'admission:queue', 'admission:totals', 'admission:late'
local fixed = tonumber(ARGV[2]) > 0
local capacity = fixed and ARGV[2] * {FIXED_SEAT_MS} or {capacity.CAPACITY_MS}
local stay_ms = tonumber(redis.call('HGET', TOTALS, 'stay_ms') or {STAY_MS})

for _, owner in ipairs(redis.call('ZRANGEBYSCORE', SEEN, '-inf', now - ARGV[3])) do
  local since = redis.call('HGET', SINCE, owner)
  if since then stay_ms = stay_ms + (now - since - stay_ms) / 50 end
  redis.call('ZREM', SEEN, owner)
  redis.call('ZREM', QUEUE, owner)
  redis.call('HDEL', SEATS, owner)
  redis.call('HDEL', SINCE, owner)
end
local taken, waiting = 0, {{}}
for _, held in ipairs(redis.call('HVALS', SEATS)) do taken = taken + held end

-- milliseconds of processor time in each second
local function need_of(claim)
  local playing, acting, measured = 0, 0, 0
  for _, run in ipairs(claim.runs) do
    local cost, spending = cost_of(run.id, run.kind)
    playing, measured = playing + cost * run.speed, measured + spending
    acting = math.max(acting, cost * {COMMAND_S} / {TOGETHER_S})
  end
  if fixed then return math.max(playing, {FIXED_SEAT_MS}) end
  return {capacity.OVERHEAD} * math.max(playing + acting, measured)
end

-- a seat as large as it may be
local function resized(owner, held, need, wanted)
  local free = math.max(capacity - taken, 0)
  local size = math.min(wanted, held + free)
  local is_greedy = need > {EXCESS_MAX} * size and need > held + free
  if is_greedy and not fixed and redis.call('HLEN', SEATS) > 1 then
    local limit = (held + free) / {capacity.OVERHEAD}
    redis.call('SET', 'live:limit:' .. owner, limit, 'PX', {int(3000 * RENEW_SECONDS)})
  end
  return size
end

if {schedule.OVERDUE} > {OVERDUE_MAX} then redis.call('SET', LATE, '', 'PX', {LATE_FOR_MS}) end
local called, late = 0, redis.call('EXISTS', LATE) == 1
for _, claim in ipairs(cjson.decode(ARGV[1])) do
  local owner, need = claim.owner, need_of(claim)
  local most = math.max(capacity * {SHARE_OF_ONE_MAX}, {FIXED_SEAT_MS})
  local wanted = math.min(math.ceil(need * 8) / 8, most)
  local held = tonumber(redis.call('HGET', SEATS, owner))
  redis.call('ZADD', SEEN, now, owner)
  if held then
    wanted = resized(owner, held, need, wanted)
  elseif not claim.seated then
    redis.call('ZADD', QUEUE, 'NX', claim.since, owner)
    local ahead = redis.call('ZRANK', QUEUE, owner)
    if late or called >= {CALLED_MAX} or taken + (ahead + 1) * wanted > capacity then
      local players = math.max(1, redis.call('HLEN', SEATS))
      local leaving = ahead + 1 + math.max(0, taken - capacity) * players / math.max(1, taken)
      waiting[owner] = {{ahead + 1, math.floor(math.floor(leaving) * stay_ms / players)}}
    else
      called = called + 1
    end
  end
  if not waiting[owner] and held ~= wanted then
    taken = taken + wanted - (held or 0)
    redis.call('HSET', SEATS, owner, wanted)
    redis.call('HSETNX', SINCE, owner, now)
    redis.call('ZREM', QUEUE, owner)
  end
end
redis.call('HSET', TOTALS, 'stay_ms', stay_ms, 'capacity', capacity, 'taken', taken)
for _, key in ipairs({{SEEN, SEATS, SINCE, QUEUE, TOTALS}}) do redis.call('EXPIRE', key, 600) end
return cjson.encode(waiting)
""")


@dataclass(slots=True, eq=False)
class Ticket:
    """What one socket wants of the workers."""

    owner: str
    kind: str  # see `costs.kind_of`
    run: str
    tell: Callable[[dict[str, Any]], None]  # sends a frame
    speed: float = 1
    seated: bool = False
    since: float = 0  # when it joined the queue, in seconds since 1970
    used_at: float = 0
    place: list[int] | None = None  # what it was told last


class Admission:
    """The tickets of one web process."""

    def __init__(self, server: redis.asyncio.Redis) -> None:
        self.server = server
        self.tickets: set[Ticket] = set()
        self.task: asyncio.Task[None] | None = None

    async def admits(self, ticket: Ticket) -> bool:
        """Whether workers may compute for this socket. If not, the socket is told its place until
        it is told `admitted`. Raises RedisError.
        """
        ticket.used_at = time.monotonic()
        if ticket not in self.tickets:
            ticket.seated, ticket.since = False, time.time()
            await self._claim([ticket])
            self.tickets.add(ticket)
            if self.task is None or self.task.done():
                self.task = asyncio.create_task(self._keep_renewing())
        return ticket.seated

    def leave(self, ticket: Ticket) -> None:
        self.tickets.discard(ticket)

    def waiting(self) -> int:
        return sum(not ticket.seated for ticket in list(self.tickets))

    async def renew(self) -> None:
        long_ago = time.monotonic() - IDLE_SECONDS
        self.tickets -= {one for one in self.tickets if one.seated and one.used_at < long_ago}
        await self._claim(list(self.tickets))

    async def _keep_renewing(self) -> None:
        while self.tickets:
            await asyncio.sleep(RENEW_SECONDS)
            with contextlib.suppress(RedisError, OSError):
                await self.renew()

    async def _claim(self, tickets: Collection[Ticket]) -> None:
        claims = msgspec.json.encode(_claims(tickets))
        answer = await _CLAIM.on(self.server, [claims, settings.LIVE_SEATS, GRACE_MS])
        places = msgspec.json.decode(answer)
        for ticket in tickets:
            place = places.get(ticket.owner)
            if place is None and ticket.place is not None:
                ticket.used_at = time.monotonic()
                ticket.tell({"kind": "admitted"})
            elif place != ticket.place:
                ticket.tell({"kind": "queued", "position": place[0], "eta_ms": place[1]})
            ticket.seated, ticket.place = place is None, place


def _claims(tickets: Collection[Ticket]) -> list[dict[str, Any]]:
    """One for each owner, those with a seat first. A run counts once, however many watch it."""
    claims: dict[str, dict[str, Any]] = {}
    paused_at, counted = time.monotonic() - PLAYING_SECONDS, set()
    for one in sorted(tickets, key=lambda one: (not one.seated, one.since)):
        first = {"owner": one.owner, "seated": one.seated, "since": one.since, "runs": []}
        runs = claims.setdefault(one.owner, first)["runs"]
        if one.run not in counted:
            counted.add(one.run)
            plays = one.used_at > paused_at or not one.seated
            runs.append({"id": one.run, "kind": one.kind, "speed": one.speed if plays else 0})
    return list(claims.values())
