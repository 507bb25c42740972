amdahl:
  step: 2
  at_us: 8000006
  moves:
    - [1000001, "resize", {"node": "service", "workers": 2}]
    - [1000002, "resize", {"node": "service", "workers": 4}]
    - [1000003, "resize", {"node": "service", "workers": 8}]
    - [4000004, "resize", {"node": "service", "workers": 16}]
    - [4000005, "resize", {"node": "service", "workers": 24}]
    - [4000006, "resize", {"node": "service", "workers": 32}]
  opening: {"at_us": 4000000}
bottleneck:
  step: 1
  at_us: 11000003
  moves:
    - [1000001, "traffic", {"percent": 200}]
    - [1000002, "traffic", {"percent": 300}]
    - [1000003, "traffic", {"percent": 400}]
budget:
  step: 1
  at_us: 9500001
  moves:
    - [1000001, "start_sale", {}]
knee:
  step: 2
  at_us: 34500002
  moves:
    - [1000001, "traffic", {"percent": 250}]
    - [23900002, "traffic", {"percent": 475}]
pool:
  step: 1
  at_us: 9400002
  moves:
    - [1000001, "traffic", {"percent": 200}]
    - [1000002, "traffic", {"percent": 300}]
slow-customers:
  step: 2
  at_us: 18750003
  moves:
    - [1000001, "open_shop", {}]
    - [15750002, "read_percentile", {"percentile": 90}]
    - [18750003, "read_percentile", {"percentile": 99}]
