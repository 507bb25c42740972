advert:
  step: 2
  at_us: 67300004
  moves:
    - [1000001, "start_evening", {}]
    - [38650002, "start_evening", {}]
    - [43650003, "scale_by_hand", {"servers": 6}]
    - [55650004, "scale_by_hand", {"servers": 2}]
healing:
  step: 1
  at_us: 7000001
  moves:
    - [1500001, "crash", {"node": "a1"}]
placement:
  step: 1
  at_us: 15100001
  moves:
    - [9000001, "cut_power", {"zone": "a"}]
pods:
  step: 1
  at_us: 26550008
  opening: {"at_us": 6000000, "question": "Can you replace all four pods while customers keep ordering?"}
  moves:
    - [9000001, "toggle_pod", {"place": "b2"}]
    - [10000002, "toggle_pod", {"place": "c2"}]
    - [14000003, "toggle_pod", {"place": "a1"}]
    - [15000004, "toggle_pod", {"place": "b1"}]
    - [19000005, "toggle_pod", {"place": "a1"}]
    - [20000006, "toggle_pod", {"place": "b1"}]
    - [24000007, "toggle_pod", {"place": "c1"}]
    - [25000008, "toggle_pod", {"place": "a2"}]
reconcile:
  step: 1
  at_us: 5000002
  moves:
    - [1000001, "apply_service", {"replicas": 5, "version": 1, "surge": 1, "unavailable": 0, "probes": "on"}]
    - [1000002, "apply_service", {"replicas": 6, "version": 1, "surge": 1, "unavailable": 0, "probes": "on"}]
releases:
  step: 1
  at_us: 10000001
  moves:
    - [1000001, "start_round", {}]
rollout:
  step: 1
  at_us: 6250001
  moves:
    - [1250001, "set_version", {"version": 2}]
spike:
  step: 1
  at_us: 4300001
  moves:
    - [1250001, "traffic", {"percent": 300}]
zone:
  step: 1
  at_us: 7250001
  moves:
    - [1250001, "zone_down", {"zone": "a"}]
