arrangements:
  step: 1
  at_us: 3300001
  moves:
    - [1000001, "crash", {"node": "s1"}]
drills:
  step: 2
  at_us: 17200002
  moves:
    - [1000001, "pull_plug", {}]
    - [9700002, "cut_wire", {}]
failover:
  step: 1
  at_us: 5750001
  moves:
    - [1250001, "crash", {"node": "primary"}]
fencing:
  step: 1
  at_us: 9650001
  moves:
    - [1250001, "cut_monitor", {}]
health-checks:
  step: 1
  at_us: 20000000
spares:
  step: 1
  at_us: 10700001
  moves:
    - [1250001, "set_spares", {"value": 1}]
  opening: {"at_us": 8000000}
