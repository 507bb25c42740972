apis:
  step: 1
  at_us: 550001
  moves:
    - [250001, "set_order_count", {"value": 4}]
  opening: {"at_us": 900000}
call:
  step: 1
  at_us: 320001
  moves:
    - [100001, "lose_packet", {}]
  opening: {"at_us": 300000}
race:
  at_us: 2000000
  moves:
    - [750000, "race", {"packet": 2}]
  opening: {"at_us": 600000}
schema:
  step: 1
  at_us: 1650001
  moves:
    - [1250001, "set_change", {"value": "rename"}]
slow-start:
  step: 1
  at_us: 840001
  moves:
    - [250001, "set_file_kb", {"value": 100}]
  opening: {"at_us": 550000}
updates:
  at_us: 13000003
  moves:
    - [1000001, "set_interval_ms", {"value": 2000}]
    - [1000002, "set_interval_ms", {"value": 1000}]
    - [1000003, "set_interval_ms", {"value": 500}]
  opening: {"at_us": 8000000}
versions:
  step: 1
  at_us: 570001
  moves:
    - [250001, "set_http", {"value": "http2"}]
webhooks:
  at_us: 17800001
  parameters: {"notification": "webhook"}
  moves:
    - [8000001, "outage", {}]
  opening: {"at_us": 8000000}
