check-quorum:
  step: 1
  at_us: 1795002
  moves:
    - [545001, "deafen", {"node": "leader"}]
    - [645002, "write", {"key": "x", "value": "42"}]
close-race:
  at_us: 1100000
  moves:
    - [230001, "crash", {"node": "n1"}]
election:
  at_us: 1500000
  moves:
    - [700000, "crash", {"node": "leader"}]
faulty-link:
  at_us: 1500000
  moves:
    - [230001, "partition", {"nodes": ["n5"]}]
held-messages:
  step: 1
  at_us: 1895004
  moves:
    - [1360001, "deliver_held", {"a": "n1", "b": "n2"}]
    - [1460002, "deliver_held", {"a": "n1", "b": "n4"}]
    - [1560003, "deliver_held", {"a": "n2", "b": "n1"}]
    - [1860004, "deliver_held", {"a": "n4", "b": "n1"}]
islands:
  step: 2
  at_us: 6170005
  moves:
    - [2150001, "move_server", {"node": "n5", "island": "Ben"}]
    - [2350002, "move_server", {"node": "n4", "island": "Ben"}]
    - [3350003, "move_server", {"node": "n3", "island": "Ben"}]
    - [5780004, "pay", {"customer": "Ana"}]
    - [5980005, "pay", {"customer": "Ben"}]
majority:
  at_us: 1600000
  parameters: {"majority": false}
  moves:
    - [700000, "partition", {"nodes": ["leader", "any-follower"]}]
membership:
  step: 1
  at_us: 1085001
  moves:
    - [840001, "add_server", {"node": "n4"}]
  opening: {"at_us": 1600000, "question": "Can a cluster replace a server while it keeps serving its client?"}
paused-leader:
  at_us: 1500000
  moves:
    - [700000, "pause", {"node": "leader"}]
pre-vote:
  step: 1
  at_us: 1370001
  moves:
    - [450001, "partition", {"nodes": ["any-follower"]}]
small-quorum:
  at_us: 2600000
  moves:
    - [400001, "move_server", {"node": "n5", "island": "Ben"}]
    - [500002, "move_server", {"node": "n4", "island": "Ben"}]
    - [2000003, "pay", {"customer": "Ana"}]
    - [2100004, "pay", {"customer": "Ben"}]
snapshot:
  step: 1
  at_us: 2120001
  moves:
    - [1120001, "crash", {"node": "any-follower"}]
  opening: {"at_us": 1000000}
stale-log:
  step: 1
  at_us: 850001
  moves:
    - [700001, "campaign", {"node": "n5"}]
timer-race:
  step: 1
  at_us: 640001
  moves:
    - [230001, "crash", {"node": "n1"}]
