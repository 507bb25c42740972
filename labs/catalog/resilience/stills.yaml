be-the-breaker:
  step: 2
  at_us: 41800005
  moves:
    - [1000001, "start_round", {}]
    - [19800002, "start_round", {}]
    - [25800003, "move_breaker", {"state": "open"}]
    - [29800004, "move_breaker", {"state": "half-open"}]
    - [34800005, "move_breaker", {"state": "half-open"}]
breaker:
  step: 1
  at_us: 5600001
  moves:
    - [1250001, "slow", {"node": "reviews", "times": 10}]
bulkhead:
  step: 1
  at_us: 8450003
  moves:
    - [1250001, "slow", {"node": "reviews", "times": 3}]
    - [1250002, "slow", {"node": "reviews", "times": 5}]
    - [1250003, "slow", {"node": "reviews", "times": 10}]
experiment:
  step: 1
  at_us: 18400001
  moves:
    - [1250001, "experiment", {"node": "reviews", "kind": "order", "percent": 99, "seconds": 15}]
split:
  step: 4
  at_us: 70800008
  moves:
    - [9000001, "crash_module", {"module": "reviews"}]
    - [23050002, "toggle_boundary", {"callee": "reviews"}]
    - [30050003, "set_fallback", {"callee": "reviews", "state": "on"}]
    - [42300004, "toggle_boundary", {"callee": "catalog"}]
    - [43300005, "toggle_boundary", {"callee": "stock"}]
    - [56950006, "crash_module", {"module": "catalog"}]
    - [57950007, "set_fallback", {"callee": "catalog", "state": "on"}]
    - [65950008, "toggle_boundary", {"callee": "stock"}]
timeout:
  at_us: 9000000
  moves:
    - [1000000, "slow", {"node": "reviews", "times": 10}]
wall:
  at_us: 6500000
  moves:
    - [1000000, "move_wall", {"workers": 5}]
