cycle:
  at_us: 4000000
  moves:
    - [500000, "take_lock", {"worker": "Ana"}]
    - [1000000, "take_lock", {"worker": "Ben"}]
    - [1500000, "take_lock", {"worker": "Eva"}]
    - [2000000, "take_lock", {"worker": "Ana"}]
    - [2500000, "take_lock", {"worker": "Ben"}]
    - [3000000, "take_lock", {"worker": "Eva"}]
deadlock:
  step: 1
  at_us: 4550000
fencing:
  step: 2
  at_us: 9200002
  moves:
    - [1000001, "turn_on", {"rule": "fencing"}]
    - [2000002, "freeze", {"node": "Ana", "seconds": 6}]
lease:
  step: 2
  at_us: 11500001
  moves:
    - [3950001, "freeze", {"node": "Ana", "seconds": 6}]
majority:
  step: 1
  at_us: 9800001
  moves:
    - [1250001, "split", {}]
race:
  step: 1
  at_us: 3750000
timeline:
  step: 2
  at_us: 8000000
  parameters: {"pause_s": 5}
  opening: {"at_us": 5000000, "question": "Ana holds the lock. Can her pause still sell the jacket twice?"}
