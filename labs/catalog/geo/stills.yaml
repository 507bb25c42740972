edge:
  at_us: 4525002
  moves:
    - [1450001, "deploy", {"kind": "edge", "region": "tokyo"}]
    - [1950002, "deploy", {"kind": "replica", "region": "tokyo"}]
locality:
  step: 1
  at_us: 670001
  moves:
    - [125001, "set_code", {"value": "edge"}]
quorum:
  step: 2
  at_us: 5625002
  moves:
    - [1125001, "place", {"frankfurt": 3, "london": 0, "madrid": 0, "washington": 2}]
    - [3625002, "place", {"frankfurt": 2, "london": 0, "madrid": 0, "washington": 3}]
residency:
  step: 1
  at_us: 6100001
  moves:
    - [1575001, "set_replica_in", {"value": "london"}]
routing:
  step: 1
  at_us: 7050001
  moves:
    - [1250001, "lose_region", {"region": "frankfurt"}]
voters:
  step: 1
  at_us: 6025002
  moves:
    - [1125001, "place", {"frankfurt": 3, "london": 0, "madrid": 0, "washington": 2}]
    - [4525002, "lose_region", {"region": "frankfurt"}]
