slug: bank
title: The bank transfer
story: >-
  A balance must never be stale, and a transfer that was acknowledged must never be lost. So nothing
  may come from a cache or wait in a queue. Pay day brings five times as many customers, so
  check whether one database machine can keep up. The bank must also survive the loss of any
  availability zone. Latency may then rise to a few seconds, and a few requests may fail, but only
  in the first four seconds.
sample: 5
users:
  - {region: frankfurt, peak_per_s: 30}
requests:
  - {name: balance, work_ms: 10, data_ms: 55}
  - {name: transfer, writes: true, work_ms: 15, data_ms: 70, stored_bytes: 200}
keep_days: 3650
objectives: {p99_ms: 600, availability_percent: 99, no_lost_writes: true}
budget_dollars: 2050
days:
  - name: pay-day
    title: Pay day
    seconds: 10
    incidents: [{what: spike, times: 5}]
  - name: dead-zone
    title: A zone is lost
    p99_ms: 4000
    availability_percent: 85
    recovery_s: 4
    incidents: [{what: dead-zone, at_s: 3}]
