backpressure:
  at_us: 9900000
burst:
  at_us: 6000000
  opening: {"at_us": 4000000}
calls-or-events:
  at_us: 6600001
  parameters: {"transport": "queue"}
  moves:
    - [1000001, "crash", {"node": "mail"}]
consumer-group:
  step: 1
  at_us: 4000001
  moves:
    - [1250001, "crash", {"node": "pay1"}]
  opening: {"at_us": 8000000}
dead-letters:
  step: 2
  at_us: 7850002
  moves:
    - [1250001, "poison", {}]
    - [4600002, "set_switch", {"switch": "dead_letters", "state": "on"}]
delivery:
  step: 2
  at_us: 4800001
  parameters: {"ack_after_work": true}
  moves:
    - [1000001, "lose_ack", {}]
flash-sale:
  at_us: 4650000
  parameters: {"transport": "log", "consumers": 3, "backpressure": true, "room": 12}
ordering:
  step: 1
  at_us: 3300001
  moves:
    - [1000001, "sign_up", {}]
tracing:
  step: 1
  at_us: 4000001
  moves:
    - [1000001, "crash", {"node": "pay1"}]
