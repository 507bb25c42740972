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
