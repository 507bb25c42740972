audience:
  step: 1
  at_us: 1700001
  moves:
    - [1250001, "replay_token", {}]
factors:
  step: 1
  at_us: 2600001
  moves:
    - [1000001, "leak", {}]
labels:
  step: 1
  at_us: 3850001
  moves:
    - [1250001, "run_game", {}]
role:
  step: 1
  at_us: 1750001
  moves:
    - [1250001, "set_deny", {"value": "backups"}]
sso:
  step: 1
  at_us: 2900001
  moves:
    - [1000001, "disable", {}]
  opening: {"at_us": 6000000}
