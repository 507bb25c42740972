slug: bank
title: The bank transfer
story: |-
  A balance must never be stale, and an acknowledged transfer must be booked exactly once. So nothing may come from a cache or wait in a queue. Pay day brings five times as many customers, so check whether one database machine can keep up.

  Any availability zone can fail, or be cut off from the others while its machines keep running. Customers may then wait a few seconds, but almost all must still be served, and only one machine may lead each shard.

  Now and then the database stalls for some seconds. Some requests may fail then, but a transfer that has timed out can still be booked.
not_judged: >-
  Each transfer is one write to one shard. A transfer between accounts on different shards would
  need two-phase commit or a saga, and nothing checks that an account is not overdrawn.
sample: 5
users:
  - {region: frankfurt, peak_per_s: 30}
requests:
  - {name: balance, work_ms: 10, data_ms: 55}
  - {name: transfer, writes: true, work_ms: 15, data_ms: 70, stored_bytes: 200}
keep_days: 3650
objectives:
  p99_ms: 600
  availability_percent: 99
  no_lost_writes: true
  no_duplicates: true
  no_split_brain: true
budget_dollars: 3000
days:
  - name: pay-day
    title: Pay day
    seconds: 10
    incidents: [{what: spike, times: 5}]
  - name: stall
    title: The database stalls
    p99_ms: 5000
    availability_percent: 80
    recovery_s: 6
    incidents: [{what: slow, of: database, times: 50, for_s: 1}]
  - name: cut-zone
    title: A zone is cut off
    p99_ms: 4500
    availability_percent: 95
    recovery_s: 4
    incidents: [{what: cut-zone, at_s: 3}]
  - name: dead-zone
    title: A zone is lost
    p99_ms: 4500
    incidents: [{what: dead-zone, at_s: 3}]
