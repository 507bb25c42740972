slug: shop-5
title: Two leaders
story: >-
  A switch fails, and the database's machines can no longer hear each other. All are healthy, and
  the shop still reaches them. A follower concludes that the leader is dead, and takes over. The
  leader concludes that its followers are dead, so it stops waiting for them and confirms orders alone.
chapter:
  lesson: "8.5"
  trouble: partition
  unguided: true
  start_percent: 42
  task: >-
    Never have two leaders, and lose no confirmed order, when the database's leader is cut off from
    its followers. It happens in a rush of 75 pages and 25 orders a second, which take 60 and 20 ms
    of a core in the database. Requests may fail for a moment, but after four seconds the shop must
    work again. It must also still survive the crash of any one of the database's machines. Whatever
    you choose, the shop's traffic will grow, and the database with it.
  hints:
    - >-
      A follower cannot tell a dead leader from a broken link, and a person who can is too slow.
      What must a machine have before it may lead, so that there can never be two?
    - >-
      A majority of two is both of them, so two machines that need a majority stop as soon as one is
      missing. The third vote need not hold any data. Only the majority's machines go on working, so
      count their cores.
    - >-
      Select Database, and set “Failover by” to majority. For three votes, it needs either two
      followers, or one follower and a Witness in Washington. If Shop has no Cache, select it and
      add one.
  concepts: [split-brain, majority, raft-election]
  settings: [database.failover, database.witness]
  survives: a network partition
  teaser: A switch fails, and your database suddenly has two leaders.
users:
  - {region: washington, peak_per_s: 20}
requests:
  - {name: page, share: 3, work_ms: 20, data_ms: 60, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500, providers: [payment],
     later_s: 30, later_only: [payment]}
providers:
  - {name: reviews, work_ms: 30, optional: true}
  - {name: payment, work_ms: 100, at_once: 10, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true, no_split_brain: true,
  no_partial_writes: true}
budget_dollars: 500
aims_incidents: true
days:
  - {name: crash, title: A machine stops, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: crash, of: service}]}
  - {name: newsletter, title: The newsletter goes out, hidden: false, seconds: 8,
     incidents: [{what: spike, times: 4}]}
  - {name: slow-reviews, title: The reviews are slow, hidden: false, seconds: 8,
     incidents: [{what: slow, of: reviews, times: 50}]}
  - {name: database-crash, title: The database's machine stops, hidden: false, seconds: 10,
     p99_ms: 4000, availability_percent: 50, recovery_s: 4, incidents: [{what: crash,
     of: database}]}
  - {name: slow-payment, title: Payments are slow and the queue is down, hidden: false, seconds: 10,
     incidents: [{what: slow, of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6,
     for_s: 1}, {what: crash, of: queue, at_s: 1, for_s: 4}]}
  - {name: partition, title: The leader is cut off, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: spike, times: 5, at_s: 1},
     {what: cut-leader}]}
