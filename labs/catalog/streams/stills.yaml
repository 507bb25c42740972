dashboard:
  step: 2
  at_us: 14925000
  opening: {"at_us": 4950000, "question": "Two payments are still on their way. When should the window close?"}
replay:
  step: 1
  at_us: 6625001
  moves:
    - [625001, "deploy", {"code": "correct"}]
snapshots:
  step: 1
  at_us: 1500011
  moves:
    - [500001, "look_back", {"event": 22}]
    - [500002, "look_back", {"event": 20}]
    - [500003, "look_back", {"event": 18}]
    - [500004, "look_back", {"event": 16}]
    - [500005, "look_back", {"event": 14}]
    - [500006, "look_back", {"event": 12}]
    - [500007, "look_back", {"event": 10}]
    - [500008, "look_back", {"event": 8}]
    - [500009, "look_back", {"event": 6}]
    - [500010, "look_back", {"event": 4}]
    - [500011, "look_back", {"event": 2}]
watermark:
  step: 2
  at_us: 10350000
wrong-balance:
  step: 2
  at_us: 3550002
  moves:
    - [1250001, "deploy", {"code": "correct"}]
    - [2250002, "replay_week", {}]
