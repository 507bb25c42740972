flood:
  step: 1
  at_us: 7250011
  moves:
    - [1250001, "send", {"client": "flood", "per_s": 4}]
    - [1250002, "send", {"client": "flood", "per_s": 6}]
    - [1250003, "send", {"client": "flood", "per_s": 8}]
    - [1250004, "send", {"client": "flood", "per_s": 10}]
    - [1250005, "send", {"client": "flood", "per_s": 12}]
    - [1250006, "send", {"client": "flood", "per_s": 14}]
    - [1250007, "send", {"client": "flood", "per_s": 16}]
    - [1250008, "send", {"client": "flood", "per_s": 18}]
    - [1250009, "send", {"client": "flood", "per_s": 20}]
    - [1250010, "send", {"client": "flood", "per_s": 22}]
    - [1250011, "send", {"client": "flood", "per_s": 24}]
  opening: {"at_us": 6000000}
token-bucket:
  step: 1
  at_us: 1200001
  moves:
    - [1000001, "burst", {"client": "good", "requests": 14}]
window:
  at_us: 4700001
  moves:
    - [2200001, "straddle", {"requests": 10}]
  opening: {"at_us": 1900000}
