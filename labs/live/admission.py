"""Admission control: whose runs are computed when the workers are full. First come, first served.

- An admitted player holds a reservation of processor time: what the player's runs cost at their
  speeds (`costs`), plus some for commands. A newcomer is admitted if that fits into the site's
  `capacity` and no jobs were late in the last few seconds. Otherwise the newcomer waits in a queue.
- Readers who are spread over many labs never use their reservations all at once. So the site is
  overbooked for as long as the workers measure headroom. A class in one lab is never overbooked,
  because its load comes in bursts, which the last few seconds do not predict.
- A reservation belongs to the owner of a run. So a reload, a branch, the next lab and everybody who
  watches one of the owner's runs are admitted at once.
- A small reservation can always grow, so that a reader can go on after a pause. A larger one grows
  only into free capacity, and never beyond a share of the site. An owner who needs far more is
  throttled, so that nobody else stalls. Among spread readers, one who stays within that share is
  throttled only while jobs are late.
- Nobody who plays loses a reservation. It ends shortly after the owner's last socket has closed, or
  after some minutes in which nothing was computed.
- Most who close their last socket have turned the page, and few are reloading it. So newcomers may
  use such a reservation after a few seconds, although its owner would still get it back.
- Reservations and the queue are in Redis, shared by all web processes. Each process renews its own
  every second, so those of a dead process expire and an empty Redis is filled again.
"""

import asyncio
import contextlib
import time
from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any

import msgspec
import redis.asyncio
from django.conf import settings
from redis.exceptions import RedisError

from labs.live import capacity, costs, schedule
from labs.live.redis_client import NOW, Script, connection

RESERVED, SEEN = "admission:reserved", "admission:seen"
RENEW_SECONDS = 1.0
GRACE_MS = 15_000  # a reservation and a place in the queue outlast a reload
AWAY_MS = 3_000  # without a renewal for so long, a reservation takes no measured capacity
IDLE_SECONDS = 180  # at the slowest speed, a chunk lasts 100 s
# A run that was not asked for so long is paused. In slow motion, a player asks less often.
PAUSED_S_MIN, PAUSED_S_MAX = 10, 30
STAY_MS = 300_000  # how long a reservation is kept, until that was measured
SHARE_OF_ONE_SMALL, SHARE_OF_ONE_MAX = 0.02, 0.2
EXCESS_MAX = 2  # an owner is limited who needs so many times its reservation
# A command costs as much as so many virtual seconds, because its chunk is computed again. A
# reservation is large enough for a class whose students all act within the same few seconds. That
# happens only if they play the same lab, and readers who are spread over the course act less often.
COMMAND_S, TOGETHER_S, APART_S = 2.6, 5, 20
SPREAD_SHARE_MAX = 1 / 3  # readers are spread if no lab has more of a process's sockets
OVERBOOKING_MAX = 3  # times the capacity
OVERDUE_MAX = 8  # with more late jobs the workers are full, whatever is reserved
LATE_FOR_MS = 3_000
CALLED_MAX = 10  # from the queue at once
FIXED_UNIT_MS = 3  # LIVE_SEATS counts in units of this much work per second

_CLAIM = Script(f"""{NOW}{costs.READ}
local SEEN, RESERVED, SINCE = '{SEEN}', '{RESERVED}', 'admission:since'
local QUEUE, TOTALS, LATE = 'admission:queue', 'admission:totals', 'admission:late'
local fixed = tonumber(ARGV[2]) > 0
local capacity = fixed and ARGV[2] * {FIXED_UNIT_MS} or {capacity.CAPACITY_MS}
local stay_ms = tonumber(redis.call('HGET', TOTALS, 'stay_ms') or {STAY_MS})

for _, owner in ipairs(redis.call('ZRANGEBYSCORE', SEEN, '-inf', now - ARGV[3])) do
  local since = redis.call('HGET', SINCE, owner)
  if since then stay_ms = stay_ms + (now - since - stay_ms) / 50 end
  redis.call('ZREM', SEEN, owner)
  redis.call('ZREM', QUEUE, owner)
  redis.call('HDEL', RESERVED, owner)
  redis.call('HDEL', SINCE, owner)
end
local claims, taken, waiting = cjson.decode(ARGV[1]), 0, {{}}
for _, claim in ipairs(claims) do redis.call('ZADD', SEEN, now, claim.owner) end
for _, held in ipairs(redis.call('HVALS', RESERVED)) do taken = taken + held end
if not fixed then
  for _, owner in ipairs(redis.call('ZRANGEBYSCORE', SEEN, '-inf', now - {AWAY_MS})) do
    taken = taken - (redis.call('HGET', RESERVED, owner) or 0)
  end
end

if {schedule.OVERDUE} > {OVERDUE_MAX} then redis.call('SET', LATE, '', 'PX', {LATE_FOR_MS}) end
local late = redis.call('EXISTS', LATE) == 1

-- The headroom is a moving average, so it is added to the same average of the reservations.
-- Otherwise, all who arrive before their load shows would be given the same headroom.
local before = redis.call('HMGET', TOTALS, 'mean_taken', 'at')
local weight = math.exp(math.min((before[2] or now) - now, 0) / {1000 * capacity.SMOOTHING_SECONDS})
local mean_taken = taken + ((before[1] or 0) - taken) * weight
local may_overbook, bookable = ARGV[4] == '1' and not fixed and not late, capacity
if may_overbook then
  local measured = math.min(mean_taken, taken) + {capacity.HEADROOM_MS}
  bookable = math.max(capacity, math.min(measured, capacity * {OVERBOOKING_MAX}))
end

-- milliseconds of processor time in each second
local function need_of(claim)
  local playing, acting, measured = 0, 0, 0
  for _, run in ipairs(claim.runs) do
    local cost, spending = cost_of(run.id, run.kind)
    if run.speed > 0 then playing, measured = playing + cost * run.speed, measured + spending end
    acting = math.max(acting, cost * {COMMAND_S} / run.acts_every_s)
  end
  if fixed then return math.max(playing, {FIXED_UNIT_MS}) end
  local work = math.max(playing + acting, measured)
  local light = math.min(work, {capacity.LIGHT_MS})
  return {capacity.OVERHEAD} * light + {capacity.HEAVY_OVERHEAD} * (work - light)
end

-- a reservation as large as it may be
local function resized(owner, held, need, wanted)
  local free = math.max(bookable - taken, 0)
  local room = math.max(held + free, fixed and 0 or capacity * {SHARE_OF_ONE_SMALL})
  local size = math.min(wanted, room)
  local is_greedy = need > {EXCESS_MAX} * size and need > room
  local is_harmless = may_overbook and need <= wanted  -- until the workers are late
  if is_greedy and not is_harmless and not fixed and redis.call('HLEN', RESERVED) > 1 then
    local limit = room / {capacity.OVERHEAD}
    redis.call('SET', 'live:limit:' .. owner, limit, 'PX', {int(3000 * RENEW_SECONDS)})
  end
  return size
end

local called = 0
for _, claim in ipairs(claims) do
  local owner, need = claim.owner, need_of(claim)
  local most = math.max(capacity * {SHARE_OF_ONE_MAX}, {FIXED_UNIT_MS})
  local wanted = math.min(math.ceil(need * 8) / 8, most)
  local held = tonumber(redis.call('HGET', RESERVED, owner))
  if held then
    wanted = resized(owner, held, need, wanted)
  elseif not claim.admitted then
    redis.call('ZADD', QUEUE, 'NX', claim.since, owner)
    local ahead = redis.call('ZRANK', QUEUE, owner)
    if late or called >= {CALLED_MAX} or taken + (ahead + 1) * wanted > bookable then
      local players = math.max(1, redis.call('HLEN', RESERVED))
      local leaving = ahead + 1 + math.max(0, taken - bookable) * players / math.max(1, taken)
      waiting[owner] = {{ahead + 1, math.floor(math.floor(leaving) * stay_ms / players)}}
    else
      called = called + 1
    end
  end
  if not waiting[owner] and held ~= wanted then
    taken = taken + wanted - (held or 0)
    redis.call('HSET', RESERVED, owner, wanted)
    redis.call('HSETNX', SINCE, owner, now)
    redis.call('ZREM', QUEUE, owner)
  end
end
redis.call('HSET', TOTALS, 'stay_ms', stay_ms, 'capacity', bookable, 'taken', taken,
  'mean_taken', mean_taken, 'at', now)
for _, key in ipairs({{SEEN, RESERVED, SINCE, QUEUE, TOTALS}}) do redis.call('EXPIRE', key, 600) end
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
    admitted: bool = False
    since: float = 0  # when it joined the queue, in seconds since 1970
    used_at: float = 0
    queue_position: list[int] | None = None  # the position and the wait that it was told last

    @property
    def lab(self) -> str:
        return self.kind.partition(":")[0]

    def is_paused(self, now: float) -> bool:
        silent_s = now - self.used_at
        is_silent = silent_s * min(self.speed, 1) > PAUSED_S_MIN or silent_s > PAUSED_S_MAX
        return self.admitted and is_silent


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
            ticket.admitted, ticket.since = False, time.time()
            await self._claim([ticket])
            self.tickets.add(ticket)
            if self.task is None or self.task.done():
                self.task = asyncio.create_task(self._keep_renewing())
        return ticket.admitted

    async def keep(self, ticket: Ticket) -> None:
        """Renew the owner's reservation, if there is one, for a socket that needs no worker yet.
        Raises RedisError.
        """
        if ticket in self.tickets or await self.server.hexists(RESERVED, ticket.owner):
            await self.admits(ticket)

    def leave(self, ticket: Ticket) -> None:
        self.tickets.discard(ticket)

    def waiting(self) -> int:
        return sum(not ticket.admitted for ticket in list(self.tickets))

    async def renew(self) -> None:
        long_ago = time.monotonic() - IDLE_SECONDS
        self.tickets -= {one for one in self.tickets if one.admitted and one.used_at < long_ago}
        await self._claim(list(self.tickets))

    async def _keep_renewing(self) -> None:
        while self.tickets:
            await asyncio.sleep(RENEW_SECONDS)
            with contextlib.suppress(RedisError, OSError):
                await self.renew()

    async def _claim(self, tickets: Collection[Ticket]) -> None:
        labs = Counter(ticket.lab for ticket in {*self.tickets, *tickets})
        claims = msgspec.json.encode(_claims(tickets, labs))
        is_spread = max(labs.values(), default=1) <= SPREAD_SHARE_MAX * labs.total()
        answer = await _CLAIM.on(
            self.server, [claims, settings.LIVE_SEATS, GRACE_MS, int(is_spread)]
        )
        places = msgspec.json.decode(answer)
        for ticket in tickets:
            place = places.get(ticket.owner)
            if place is None and ticket.queue_position is not None:
                ticket.used_at = time.monotonic()
                ticket.tell({"kind": "admitted"})
            elif place != ticket.queue_position:
                ticket.tell({"kind": "queued", "position": place[0], "eta_ms": place[1]})
            ticket.admitted, ticket.queue_position = place is None, place


def has_players() -> bool:
    """Whether anybody is admitted or waits in the queue. Raises RedisError."""
    if not connection().exists(SEEN):
        return False
    now: Any = connection().time()
    return bool(connection().zcount(SEEN, 1000 * now[0] - GRACE_MS, "+inf"))


def _claims(tickets: Collection[Ticket], labs: Counter[str]) -> list[dict[str, Any]]:
    """One for each owner, the admitted ones first. A run counts once, however many watch it.
    `labs` counts the sockets of this process by lab.
    """
    claims: dict[str, dict[str, Any]] = {}
    now, sockets, counted = time.monotonic(), labs.total(), set()
    for one in sorted(tickets, key=lambda one: (not one.admitted, one.since)):
        first = {"owner": one.owner, "admitted": one.admitted, "since": one.since, "runs": []}
        runs = claims.setdefault(one.owner, first)["runs"]
        if one.run not in counted:
            counted.add(one.run)
            speed = 0 if one.is_paused(now) else one.speed
            every_s = min(TOGETHER_S * sockets / labs[one.lab], APART_S)
            runs.append({"id": one.run, "kind": one.kind, "speed": speed, "acts_every_s": every_s})
    return list(claims.values())
