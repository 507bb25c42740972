broken-server:
  step: 1
  at_us: 6250001
  moves:
    - [1250001, "break_server", {"node": "s2"}]
slow-server:
  at_us: 12000000
  moves:
    - [1000000, "slow", {"node": "s1", "times": 4}]
tail:
  at_us: 16000000
  parameters: {"hedge_ms": 200}
  opening: {"at_us": 7000000}
