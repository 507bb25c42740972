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
timeout:
  at_us: 9000000
  moves:
    - [1000000, "slow", {"node": "reviews", "times": 10}]
