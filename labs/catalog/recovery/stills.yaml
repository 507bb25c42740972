chain:
  step: 1
  at_us: 4175001
  moves:
    - [1100001, "restore", {}]
durability:
  step: 2
  at_us: 3900003
  moves:
    - [500001, "crash", {"node": "primary"}]
    - [1800002, "restart_all", {}]
    - [2800003, "drop_table", {}]
gitlab:
  step: 1
  at_us: 2000001
  moves:
    - [1900001, "restore_from", {"source": "the nightly backups"}]
places:
  step: 1
  at_us: 2500001
  moves:
    - [2000001, "fail_disks", {}]
point-in-time:
  step: 1
  at_us: 5600001
  moves:
    - [1650001, "restore", {"replay": "to the end"}]
  opening: {"at_us": 450000}
sites:
  step: 1
  at_us: 16125001
  moves:
    - [1500001, "fire", {}]
standby:
  step: 1
  at_us: 14025001
  moves:
    - [1875001, "fire", {}]
