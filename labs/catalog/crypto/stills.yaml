at-rest:
  step: 1
  at_us: 2500002
  moves:
    - [1000001, "set_at_rest", {"value": "disk"}]
    - [2500002, "steal_drive", {}]
certificates:
  at_us: 4500002
  moves:
    - [1000001, "wait", {}]
    - [2000002, "connect", {}]
cipher:
  at_us: 3100001
  moves:
    - [1250001, "set_attack", {"value": "tamper"}]
handshake:
  step: 1
  at_us: 3100000
  opening: {"at_us": 4000000}
mutual:
  at_us: 2500001
  moves:
    - [1000001, "pose", {}]
passwords:
  step: 1
  at_us: 3000001
  moves:
    - [1000001, "steal", {}]
