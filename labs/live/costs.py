"""What runs cost the workers, as they measure it while they compute.

- A run's cost is its processor time for each virtual second, over the last half minute or so.
- A run that has hardly begun is taken to cost what others of its kind do. That is a geometric mean,
  so that one run which a command made very expensive does not raise the price of all.
  Every position of a figure's slider is a kind, so a new kind starts at the mean of its lab.
- An owner whom admission has limited is throttled after each slice, for as long as the limit
  needs to pay for that slice. The schedule takes no job of a throttled owner.
"""

from hashlib import blake2b

import msgspec

from labs.live.redis_client import NOW, Script
from labs.models import Run

MEMORY_MS = 30_000  # older measurements of a run fade
KIND_WEIGHT_S = 1  # a kind's cost counts as so many virtual seconds of the run's own
KIND_STEP = 0.1  # by this share, a kind's mean moves towards a measurement
UNKNOWN_MS = 10  # for each virtual second of a lab that was never measured; most take less
KIND_KEEP_MS = 24 * 3600 * 1000
THROTTLE_MS_MAX = 60_000

# Lua. `cost_of` gives milliseconds for each virtual second, and for each second on the wall.
READ = f"""
local function spent_on(run)
  local spent = cjson.decode(redis.call('GET', 'live:spent:' .. run) or '[0, 0, 0]')
  local left = math.exp((spent[3] - now) / {MEMORY_MS})
  return spent[1] * left, spent[2] * left
end

local function key_of_lab(kind) return 'live:lab-cost:' .. string.match(kind, '^[^:]*') end

local kinds = {{}}
local function cost_of(run, kind)
  kinds[kind] = kinds[kind] or redis.call('GET', 'live:cost:' .. kind)
    or redis.call('GET', key_of_lab(kind)) or {UNKNOWN_MS}
  local ms, virtual_s = spent_on(run)
  local per_virtual_s = (ms + kinds[kind] * {KIND_WEIGHT_S}) / (virtual_s + {KIND_WEIGHT_S})
  return per_virtual_s, ms * 1000 / {MEMORY_MS}
end
"""

_CHARGE = Script(f"""{NOW}{READ}
for run, one in pairs(cjson.decode(ARGV[1])) do
  local ms, virtual_s = spent_on(run)
  local spent = cjson.encode({{ms + one.ms, virtual_s + one.virtual_s, now}})
  redis.call('SET', 'live:spent:' .. run, spent, 'PX', {10 * MEMORY_MS})
  if one.virtual_s > 0 and one.ms > 0 then
    local cost = one.ms / one.virtual_s
    for _, key in ipairs({{'live:cost:' .. one.kind, key_of_lab(one.kind)}}) do
      local before = redis.call('GET', key) or cost
      redis.call('SET', key, before * (cost / before) ^ {KIND_STEP}, 'PX', {KIND_KEEP_MS})
    end
  end
  local limit = redis.call('GET', 'live:limit:' .. one.owner)
  if limit then
    local key = 'live:throttled:' .. one.owner
    local pause = math.max(redis.call('PTTL', key), 0) + one.ms * 1000 / limit
    redis.call('SET', key, '', 'PX', math.min(math.floor(pause) + 1, {THROTTLE_MS_MAX}))
  end
end
""")


def kind_of(run: Run) -> str:
    """Runs of one kind cost about the same."""
    parameters = msgspec.json.encode(run.parameters, order="sorted")
    return f"{run.lab}:{run.scenario}:{blake2b(parameters, digest_size=6).hexdigest()}"


class Spent(msgspec.Struct):
    owner: str
    kind: str
    ms: float = 0
    virtual_s: float = 0


class Costs(dict[str, Spent]):
    """What a worker has spent on each run, and not yet told Redis."""

    def add(self, run: Run, seconds: float, virtual_us: int) -> None:
        if run.pk.hex not in self:
            self[run.pk.hex] = Spent(str(run.owner_id), kind_of(run))
        spent = self[run.pk.hex]
        spent.ms += seconds * 1000
        spent.virtual_s += virtual_us / 1e6

    def charge(self) -> float:
        """Tells Redis and begins anew. Gives the processor seconds of all runs."""
        seconds = sum(one.ms for one in self.values()) / 1000
        if self:
            _CHARGE(args=[msgspec.json.encode(self)])
        self.clear()
        return seconds
