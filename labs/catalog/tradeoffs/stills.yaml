balancer:
  step: 1
  at_us: 19700009
  moves:
    - [9000001, "send_request", {"server": "s1"}]
    - [10000002, "send_request", {"server": "s2"}]
    - [11000003, "send_request", {"server": "s1"}]
    - [12000004, "send_request", {"server": "s2"}]
    - [13000005, "send_request", {"server": "s1"}]
    - [14000006, "send_request", {"server": "s2"}]
    - [15000007, "send_request", {"server": "s1"}]
    - [16000008, "send_request", {"server": "s2"}]
    - [17000009, "send_request", {"server": "s1"}]
basket:
  step: 1
  at_us: 8100001
  moves:
    - [2000001, "start_round", {}]
checkout:
  step: 1
  at_us: 15600001
  moves:
    - [9000001, "stop_service", {"service": "mail"}]
distance:
  step: 2
  at_us: 6050002
  moves:
    - [2250001, "move_server", {"site": "sydney"}]
    - [5487502, "move_server", {"site": "dallas"}]
fleet:
  step: 1
  at_us: 12850001
  moves:
    - [9000001, "crash", {"node": "s1"}]
lamps:
  step: 2
  at_us: 12000002
  moves:
    - [1000001, "start_round", {}]
    - [6500002, "set_cable", {"state": "cut"}]
partition:
  step: 1
  at_us: 6200001
  moves:
    - [1250001, "set_link", {"state": "cut"}]
quorum:
  step: 2
  at_us: 1950003
  moves:
    - [100001, "start_round", {}]
    - [1225002, "set_w", {"value": 4}]
    - [1725003, "set_w", {"value": 5}]
spares:
  step: 2
  at_us: 31400003
  moves:
    - [9000001, "stop_only", {"service": "reviews"}]
    - [15000002, "stop_only", {"service": "database"}]
    - [27600003, "toggle_spare", {"service": "database"}]
storm:
  step: 2
  at_us: 29700002
  moves:
    - [2000001, "start_round", {}]
    - [14100002, "set_retries", {"value": 3}]
