"""Which run a worker computes next: one queue in Redis for all workers, earliest deadline first.

A job is a run at a revision that players want further. Its deadline is the time at which a player
would reach the end of what is computed. A player who has just acted waits already.

- A run has one job for a revision. Further requests only move its goal and its deadline.
- A job has a home: the worker that computed the run last, and still has it in memory. Other workers
  take the job only when its deadline is near. So a worker that died keeps nobody waiting.
- A job that was taken expires soon. If its worker died, the player's next request makes a new one.
- When nobody has asked for so long that no run has a home, workers rest. The next request wakes
  them all.

All times are milliseconds on the clock of Redis.
"""

import uuid
from collections.abc import Iterable, Sequence

import msgspec
import redis.asyncio

from labs.live.checkpoints import CheckpointId, code_digest
from labs.live.lease import COMPUTING_MS, StreamPosition
from labs.live.redis_client import NOW, Script, connection
from labs.live.stream import Cursor

QUEUE, ASKED = "live:due", "live:asked"
KEEP_MS = 60_000  # a job that nobody takes, and the home of a run that nobody plays
DELIVERY_MS = 150  # a job is due so long before its player needs the chunk
HORIZON_MS = 3_000  # no deadline is further away: a player may speed up
STEAL_MS = 300  # so long before the deadline, any worker may take a job
HOME_BONUS_MS = 100  # a worker prefers its own job, unless another is due so much earlier
COMMAND_BONUS_MS = 1_000  # a command overtakes jobs that are less late than this
LATE_MS = 250
WITHHELD_MS = 10_000  # by then, the sockets of a run that has ended are closed
REST_MS = 4_000  # shorter than the timeout of the socket
JOBS_SEEN_MAX = 32  # by a worker that looks for one of its own
JOBS_TAKEN_MAX = 6


class Request(msgspec.Struct, frozen=True, kw_only=True):
    """A player wants a run up to `until_us`."""

    run: uuid.UUID
    revision: int
    until_us: int
    cursor: Cursor  # where the player stands in the stream
    ready_us: int  # the player can play up to here
    at_us: int  # its playhead
    speed: float = 1
    owner: str = ""
    rewinds: bool = False  # after a command: no worker has this moment in memory


class Job(msgspec.Struct, frozen=True):
    """A request, with the state of its run's stream when a worker took it."""

    run: uuid.UUID
    revision: int
    until_us: int
    cursor: Cursor
    top: str
    top_us: int
    checkpoints: str

    @property
    def position(self) -> StreamPosition:
        top = Cursor.parse(self.top) if self.top else None
        ids = sorted(map(CheckpointId.parse, self.checkpoints.encode().split()))
        return StreamPosition(self.until_us, top, self.top_us, ids)


_COMMON = f"""{NOW}
local function key_of(run, revision) return 'run:' .. run .. ':job:' .. revision end
local function home_key(run) return 'run:' .. run .. ':home' end

local function enqueue(key, job)
  if redis.call('EXISTS', 'live:throttled:' .. (job.owner or '')) == 1 then
    return redis.call('DEL', key)  -- its player asks again
  end
  local needed = job.asked_ms + (job.ready_us - job.at_us) / job.speed / 1000
  local due = math.max(now, math.min(needed - {DELIVERY_MS}, now + {HORIZON_MS}))
  job.due = math.floor(math.min(due, job.due or due))
  redis.call('SET', key, cjson.encode(job), 'PX', {KEEP_MS})
  redis.call('ZADD', '{QUEUE}', job.due, key)
  redis.call('PEXPIRE', '{QUEUE}', {KEEP_MS})
end
"""

_ASK = Script(f"""{_COMMON}
local function wake(worker)
  local key = 'live:wake:' .. worker
  if redis.call('LPUSH', key, '') > {JOBS_SEEN_MAX} then redis.call('LPOP', key) end
  redis.call('PEXPIRE', key, {KEEP_MS})
end

if not redis.call('SET', '{ASKED}', 1, 'PX', {KEEP_MS}, 'GET') then
  for _ = 1, {JOBS_SEEN_MAX} do wake('any') end
end
for _, job in ipairs(cjson.decode(ARGV[1])) do
  local key = key_of(job.run, job.revision)
  local before = redis.call('GET', key)
  job.asked_ms = now
  if before then
    before = cjson.decode(before)
    job.until_us = math.max(job.until_us, before.until_us)
    job.cursor, job.worker, job.due = before.cursor, before.worker, before.due
  end
  if job.worker then
    redis.call('SET', key, cjson.encode(job), 'KEEPTTL')
  else
    if job.rewinds then
      redis.call('DEL', home_key(job.run))
      job.due = now - {COMMAND_BONUS_MS}
    end
    enqueue(key, job)
    wake(redis.call('GET', home_key(job.run)) or 'any')
  end
end
""")

_NEXT = Script(f"""{_COMMON}
local me, code = ARGV[1], ARGV[2]

local function finish(key, reached_us)
  local job = cjson.decode(redis.call('GET', key) or '{{}}')
  if job.worker ~= me then return end
  if reached_us >= job.until_us then return redis.call('DEL', key) end
  if reached_us > 0 then job.due = nil end  -- else it keeps its place
  job.worker, job.ready_us = nil, math.max(job.ready_us, reached_us)
  enqueue(key, job)
end

-- the jobs that this worker may take, in the order in which it prefers them
local function candidates()
  local found = {{}}
  local queue = redis.call('ZRANGE', '{QUEUE}', 0, {JOBS_SEEN_MAX} - 1, 'WITHSCORES')
  for at = 1, #queue, 2 do
    local key, due = queue[at], tonumber(queue[at + 1])
    local home = redis.call('GET', home_key(string.match(key, '^run:([^:]+)')))
    local foreign = home and home ~= me
    if not foreign or due - now <= {STEAL_MS} then
      table.insert(found, {{key = key, due = foreign and due + {HOME_BONUS_MS} or due,
        own = home == me}})
    end
    if not home or #found == 2 * {JOBS_TAKEN_MAX} then break end
  end
  table.sort(found, function(a, b) return a.due < b.due end)
  return found
end

-- nil if the job has expired, a command has replaced it, or a fault has ended its run
local function take(key)
  redis.call('ZREM', '{QUEUE}', key)
  local job = cjson.decode(redis.call('GETDEL', key) or '{{}}')
  if not job.run or redis.call('EXISTS', key_of(job.run, job.revision + 1)) == 1 then return end
  if redis.call('EXISTS', 'run:' .. job.run .. ':withheld') == 1 then return end
  job.worker = me
  redis.call('SET', key, cjson.encode(job), 'PX', {COMPUTING_MS})
  redis.call('SET', home_key(job.run), me, 'PX', {KEEP_MS})
  local top = redis.call('XREVRANGE', 'run:' .. job.run .. ':stream', '+', '-', 'COUNT', 1)[1]
  job.top, job.top_us = top and top[1] or '', top and tonumber(top[2][6]) or 0
  local ids = redis.call('HKEYS', 'run:' .. job.run .. ':checkpoints:' .. code)
  job.checkpoints = table.concat(ids, ' ')
  return cjson.encode(job)
end

for at = 3, #ARGV, 3 do finish(key_of(ARGV[at], ARGV[at + 1]), tonumber(ARGV[at + 2])) end
local taken = {{}}
while #taken == 0 do
  local found = candidates()
  if #found == 0 then
    redis.call('DEL', 'live:wake:' .. me, 'live:wake:any')
    break
  end
  for _, one in ipairs(found) do
    local job = (one.own or #taken == 0) and take(one.key)
    if job then
      table.insert(taken, job)
      if not one.own or #taken == {JOBS_TAKEN_MAX} then break end
    end
  end
end
return '[' .. table.concat(taken, ',') .. ']'
""")

OVERDUE = f"redis.call('ZCOUNT', '{QUEUE}', '-inf', now - {LATE_MS})"
_OVERDUE = Script(f"{NOW} return {OVERDUE}")
_decode = msgspec.json.Decoder(list[Job]).decode


async def ask(server: redis.asyncio.Redis, requests: Sequence[Request]) -> None:
    await _ASK.on(server, args=[msgspec.json.encode(requests)])


def take(worker: str, done: Iterable[tuple[Job, int]] = ()) -> list[Job]:
    """The worker's next jobs: several whose home it is, or one other. `done` has its last jobs and
    how far each came. A job that is wanted further goes back to the queue.
    """
    finished = [
        str(word) for job, reached_us in done for word in (job.run, job.revision, reached_us)
    ]
    return _decode(_NEXT(args=[worker, code_digest(), *finished]))


def withhold(run: uuid.UUID | str) -> None:
    """Drops the jobs of a run that a fault has ended. Workers that remember it would not know."""
    connection().set(f"run:{run}:withheld", 1, px=WITHHELD_MS)


def wait(worker: str, may_rest: bool) -> bool:
    """Until there may be a job for this worker. Returns whether its next wait may be a rest."""
    timeout_ms = REST_MS if may_rest else STEAL_MS
    is_woken = connection().blpop([f"live:wake:{worker}", "live:wake:any"], timeout_ms / 1000)
    return not is_woken and not connection().exists(ASKED)


def length() -> int:
    """How many jobs wait. Most of them have time."""
    return connection().zcard(QUEUE)


def overdue() -> int:
    """How many jobs keep a player waiting noticeably."""
    return int(_OVERDUE())
