causality:
  at_us: 4000000
  moves:
    - [1500000, "write", {"node": "B", "title": "Tiger"}]
    - [2000000, "write", {"node": "C", "title": "Boss"}]
    - [2500000, "send", {"link": "C to B"}]
  opening: {"at_us": 750000}
happened-before:
  step: 2
  at_us: 2825001
  moves:
    - [2825001, "compare", {"first": "A1", "second": "B2"}]
last-write-wins:
  step: 2
  at_us: 2250001
  moves:
    - [1450001, "write", {"node": "B", "title": "Tiger"}]
