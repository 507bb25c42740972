one:
  at_us: 10350000
  parameters: {"servers": 2, "more_than_half": false}
  moves:
    - [2000000, "partition", {"nodes": ["s1"]}]
seats:
  at_us: 10000000
  moves:
    - [2000000, "partition", {"nodes": ["s1"]}]
