"""How much one user may ask of the workers, counted in Redis across all web processes; and how many
frames one socket may send.
"""

import contextlib
import time
import uuid

from redis.exceptions import RedisError

from labs.live.redis_client import Script, connection
from labs.runs import RunRequestRefused

FRAMES_PER_SECOND, FRAMES_BURST = 20, 80  # of one socket
COMMANDS_PER_MINUTE_MAX = 240
LIVE_RUNS_MAX = 40  # a reader who comes back opens the runs of all labs of a lesson at once
LIVE_SECONDS = 60  # a run is live while its players asked for more within this time
# the same for real processes, whose worker also judges everybody's exercises
PROCESS_RUNS_MAX, PROCESS_SECONDS = 3, 10

ONE_OFFS_MAX = 2  # of one kind, for one user, at the same time
ONE_OFF_SECONDS = 30  # after which one whose end nobody told of no longer counts

# Of a set of names with times: adds one, or renews it, where fewer than so many are younger than so
# long.
ENTER = Script("""
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', ARGV[2])
if not redis.call('ZSCORE', KEYS[1], ARGV[3])
  and redis.call('ZCARD', KEYS[1]) >= tonumber(ARGV[4]) then
  return 0
end
redis.call('ZADD', KEYS[1], ARGV[1], ARGV[3])
redis.call('EXPIRE', KEYS[1], ARGV[5])
return 1
""")
COUNT = Script("""
local count = redis.call('INCR', KEYS[1])
redis.call('EXPIRE', KEYS[1], 120)
return count
""")


class FrameQuota:
    """A token bucket for frames, on this process's own clock."""

    def __init__(self) -> None:
        self.tokens, self.at = float(FRAMES_BURST), time.monotonic()

    def take(self) -> bool:
        now = time.monotonic()
        self.tokens = min(FRAMES_BURST, self.tokens + (now - self.at) * FRAMES_PER_SECOND)
        self.at = now
        self.tokens -= 1
        return self.tokens >= 0


def take_command(user_id: int) -> None:
    """Count one command. Raises RunRequestRefused where there were too many in this minute; where
    Redis is away nobody counts.
    """
    key = f"allowance:{user_id}:commands:{int(time.time()) // 60}"
    try:
        taken = COUNT(keys=[key])
    except RedisError:
        return
    if taken > COMMANDS_PER_MINUTE_MAX:
        raise RunRequestRefused(
            "limit",
            f"More than {COMMANDS_PER_MINUTE_MAX} commands in a minute. Wait a little, then go "
            f"on; nothing was lost.",
        )


def keep_live(owner_id: int, run: uuid.UUID) -> None:
    """Count this run as live. Raises RunRequestRefused if the owner has too many others."""
    if not _enter(owner_id, "live", str(run), LIVE_RUNS_MAX, LIVE_SECONDS):
        raise RunRequestRefused(
            "limit",
            f"{LIVE_RUNS_MAX} of your runs are playing at once, which is the limit. Pause or "
            f"close one, then go on here.",
        )


def keep_on_processes(owner_id: int, run: uuid.UUID) -> None:
    """The same for a run on real processes."""
    if not _enter(owner_id, "processes", str(run), PROCESS_RUNS_MAX, PROCESS_SECONDS):
        raise RunRequestRefused(
            "no_sandbox", f"{PROCESS_RUNS_MAX} of your runs use real processes, which is the limit."
        )


def begin_one_off(owner_id: int, kind: str, token: str) -> bool:
    """Whether workers may do one more thing of this kind for this owner alone. The player asks
    again by itself.
    """
    return _enter(owner_id, kind, token, ONE_OFFS_MAX, ONE_OFF_SECONDS)


def end_one_off(owner_id: int, kind: str, token: str) -> None:
    with contextlib.suppress(RedisError):
        connection().zrem(f"allowance:{owner_id}:{kind}", token)


def _enter(owner_id: int, kind: str, name: str, most: int, seconds: int) -> bool:
    now = time.time()
    args: list[float | str] = [now, now - seconds, name, most, 2 * seconds]
    return bool(ENTER(keys=[f"allowance:{owner_id}:{kind}"], args=args))
