acknowledgements:
  step: 1
  at_us: 4000002
  moves:
    - [500001, "set_replication", {"replication": "semi-synchronous"}]
    - [1000002, "crash", {"node": "s3"}]
read-repair:
  step: 2
  at_us: 2450002
  moves:
    - [1125001, "partition", {"nodes": ["s3"]}]
    - [1625002, "write", {"node": "s1", "who": "Ana"}]
two-leaders:
  step: 2
  at_us: 2850003
  moves:
    - [1350001, "partition", {"nodes": ["s1"]}]
    - [1850002, "write", {"node": "s1", "who": "Ana"}]
    - [2350003, "write", {"node": "last", "who": "Ben"}]
