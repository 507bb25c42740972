compensations:
  at_us: 8000000
  moves:
    - [4000000, "place_order", {"failure": "shipping refuses"}]
  opening: {"at_us": 3500000}
coordinator:
  at_us: 11000000
  moves:
    - [1000000, "coordinate", {"move": "prepare shard-1"}]
    - [1500000, "coordinate", {"move": "prepare shard-2"}]
    - [3000000, "coordinate", {"move": "write commit"}]
    - [4000000, "crash_coordinator", {}]
  opening: {"at_us": 3000000}
interleaving:
  at_us: 7000000
  moves:
    - [1000000, "next_statement", {"who": "Ana"}]
    - [2000000, "next_statement", {"who": "Ben"}]
    - [3000000, "next_statement", {"who": "Ana"}]
    - [4000000, "next_statement", {"who": "Ana"}]
    - [5000000, "next_statement", {"who": "Ben"}]
    - [6000000, "next_statement", {"who": "Ben"}]
lost-update:
  step: 1
  at_us: 3750000
rota:
  at_us: 9000000
  moves:
    - [4000000, "reorder", {"schedule": "ABABAB"}]
  opening: {"at_us": 3500000}
saga:
  step: 1
  at_us: 5150000
schedule:
  at_us: 9000000
  moves:
    - [4000000, "reorder", {"schedule": "ABABAB"}]
  opening: {"at_us": 3500000}
two-phase-commit:
  step: 2
  at_us: 8450001
  moves:
    - [2250001, "hang", {"point": "after the commit"}]
write-skew:
  step: 1
  at_us: 3750000
