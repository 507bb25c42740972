collapse:
  at_us: 9000000
  moves:
    - [1000001, "expire_hot_key", {}]
    - [3000002, "expire_hot_key", {}]
crowd:
  step: 3
  at_us: 21300003
  moves:
    - [1000001, "expire_hot_key", {}]
    - [12000002, "rate", {"per_s": 50}]
    - [13000003, "expire_hot_key", {}]
flushes:
  at_us: 7000000
  opening: {"at_us": 3000000}
metastable:
  step: 1
  at_us: 13250001
  moves:
    - [1250001, "set_ttl", {"ms": 2000}]
old-price:
  step: 2
  at_us: 13700001
  moves:
    - [2000001, "start_sale", {}]
race:
  step: 1
  at_us: 12050001
  moves:
    - [9000001, "order_steps", {"order": "drsw"}]
shelf:
  step: 1
  at_us: 13500005
  moves:
    - [9000001, "request_product", {"product": "shirt"}]
    - [10000002, "request_product", {"product": "mug"}]
    - [11000003, "request_product", {"product": "shoe"}]
    - [12000004, "request_product", {"product": "lamp"}]
    - [13000005, "evict_product", {"product": "shoe"}]
write-back:
  at_us: 2750001
  moves:
    - [1500001, "crash", {"node": "n1"}]
