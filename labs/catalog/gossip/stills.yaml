anti-entropy:
  step: 1
  at_us: 2500000
membership:
  step: 1
  at_us: 2200001
  moves:
    - [1000001, "pause", {"node": "n5"}]
phones:
  at_us: 4000000
  moves:
    - [1000000, "sync_phones", {}]
  opening: {"at_us": 500000, "question": "Both phones are offline. Can a sync lose an edit?"}
rumour:
  step: 1
  at_us: 7550000
slow-or-dead:
  step: 1
  at_us: 5880001
  moves:
    - [1200001, "silence", {}]
sold-out:
  at_us: 3200000
  moves:
    - [500000, "set", {"node": "n1", "name": "jackets", "number": 0}]
  opening: {"at_us": 500000, "question": "How few messages can tell all thirty nodes?"}
tagged-set:
  step: 1
  at_us: 2200002
  moves:
    - [1000001, "delete", {"node": "phone"}]
    - [2000002, "add", {"node": "laptop"}]
