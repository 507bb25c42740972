slug: shop-3
title: Where is my order?
story: >-
  Every order that the shop has ever confirmed is on one machine. On Friday evening, while customers
  are ordering, the database's disk fails.
chapter:
  lesson: "8.3"
  trouble: database-crash
  task: >-
    Take orders again within four seconds after the database's machine stops. No order that the shop
    has confirmed may be lost.
  hints:
    - >-
      Another machine can take over only if it already has the data.
    - >-
      A follower receives the leader's writes a little later. What happens to an order that was
      confirmed in between?
    - >-
      Select Database, set Replicas to 1, and turn on Synchronous replication.
  concepts: [replication-sync]
  settings: [database.replicas, database.synchronous]
  survives: the loss of its database's machine
  teaser: The one machine that holds all your orders fails.
users:
  - {region: washington, peak_per_s: 20}
requests:
  - {name: page, share: 3, work_ms: 20, data_ms: 100, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500}
providers:
  - {name: reviews, work_ms: 30, optional: true}
objectives: {p99_ms: 800, availability_percent: 99}
budget_dollars: 425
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
