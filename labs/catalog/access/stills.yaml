cors:
  step: 1
  at_us: 2800001
  moves:
    - [1000001, "open_page", {"page": "fans", "does": "read"}]
csrf:
  at_us: 5200001
  moves:
    - [1000001, "open_page", {"page": "fans", "does": "form"}]
forged-requests:
  at_us: 5500001
  moves:
    - [1000001, "choose_same_site", {"value": "lax"}]
incident:
  step: 1
  at_us: 9300000
  opening: {"at_us": 8500000}
injection:
  step: 1
  at_us: 4250001
  moves:
    - [1250001, "search", {"text": "' OR '1'='1"}]
intruder:
  step: 3
  at_us: 45000004
  moves:
    - [9000001, "attack", {"target": "wifi"}]
    - [22000002, "attack", {"target": "database"}]
    - [35000003, "encrypt", {"encryption": "edge"}]
    - [41000004, "encrypt", {"encryption": "wires"}]
lateral:
  step: 1
  at_us: 2800000
layers:
  at_us: 1800001
  moves:
    - [1000001, "launch", {"threat": "disclosure"}]
oauth:
  step: 1
  at_us: 3600000
  opening: {"at_us": 5000000}
orders:
  step: 1
  at_us: 4000001
  moves:
    - [1000001, "read_order", {"order": 1042, "route": "current"}]
permissions:
  step: 2
  at_us: 30000003
  moves:
    - [9000001, "open_order", {"order": 1043}]
    - [15000002, "open_order", {"order": 1042}]
    - [27000003, "check_logins", {"login": "on"}]
picture-urls:
  at_us: 5500001
  moves:
    - [1000001, "choose_url_check", {"value": "blocklist"}]
replays:
  at_us: 5500001
  moves:
    - [1000001, "choose_signature", {"value": "on"}]
restart:
  at_us: 2200001
  moves:
    - [1000001, "reboot", {"node": "gateway"}]
rules:
  step: 1
  at_us: 2800000
sanitiser:
  at_us: 5500001
  moves:
    - [1000001, "choose_tags", {"value": "blocklist"}]
session-places:
  at_us: 6000001
  moves:
    - [3000001, "reboot", {"node": "gateway"}]
  opening: {"at_us": 5000000}
sessions:
  step: 1
  at_us: 5250001
  moves:
    - [1000001, "steal", {}]
ssrf:
  at_us: 4000001
  moves:
    - [1000001, "set_picture", {"url": "internal"}]
stride:
  step: 1
  at_us: 6050001
  moves:
    - [1250001, "launch", {"threat": "repudiation"}]
webhooks:
  at_us: 4000001
  moves:
    - [1000001, "webhook", {"kind": "forged"}]
xss:
  at_us: 3700001
  moves:
    - [1000001, "post_review", {"payload": "handler"}]
