alphabet:
  step: 1
  at_us: 6250003
  moves:
    - [1250001, "rate", {"per_s": 12}]
    - [1250002, "rate", {"per_s": 15}]
    - [1250003, "rate", {"per_s": 18}]
boundary:
  step: 1
  at_us: 17000002
  moves:
    - [9000001, "move_boundary", {"boundary": 1, "letters": 3}]
    - [15000002, "move_boundary", {"boundary": 1, "letters": 9}]
fame:
  step: 1
  at_us: 11500001
  moves:
    - [9000001, "make_famous", {"cat": "Nala"}]
growth:
  step: 1
  at_us: 4250001
  moves:
    - [1250001, "set_servers", {"servers": 4}]
handover:
  step: 1
  at_us: 14250001
  moves:
    - [9000001, "move_shard", {}]
headroom:
  step: 1
  at_us: 7250004
  moves:
    - [1250001, "rate", {"per_s": 18}]
    - [1250002, "rate", {"per_s": 21}]
    - [1250003, "rate", {"per_s": 24}]
    - [1250004, "rate", {"per_s": 27}]
regions:
  step: 2
  at_us: 2550002
  moves:
    - [125001, "rescheme", {"scheme": "ring"}]
    - [1260002, "rescheme", {"scheme": "geo"}]
