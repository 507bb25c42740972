models:
  step: 1
  at_us: 1300001
  moves:
    - [1250001, "set_query", {"value": "likes"}]
placement:
  step: 1
  at_us: 1250001
  moves:
    - [1250001, "set_racks_lost", {"value": 1}]
racks:
  step: 2
  at_us: 9000001
  moves:
    - [2000001, "lose_rack", {"rack": 1}]
  opening: {"at_us": 1900000}
tiers:
  step: 1
  at_us: 2750004
  moves:
    - [1250001, "set_glacier_after", {"value": 12}]
    - [1250002, "set_glacier_after", {"value": 6}]
    - [1250003, "set_glacier_after", {"value": 3}]
    - [1250004, "set_glacier_after", {"value": 1}]
