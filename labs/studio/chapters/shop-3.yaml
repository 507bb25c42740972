slug: shop-3
title: Where is my order?
story: >-
  The parcel service is on strike, so each page now shows its customer where their own order is. An
  index has made the query faster, but hardly two customers want the same page. Every order that the
  shop has ever confirmed is on one machine, and on a busy Friday evening its disk fails.
chapter:
  lesson: "8.3"
  trouble: database-crash
  unguided: true
  start_percent: 37
  task: >-
    Take orders again within four seconds after the database's machine stops, and lose no order that
    the shop has confirmed. That evening brings 45 pages and 15 orders a second. In the database, a
    page takes 60 ms of a core and an order 20 ms, and a small machine has two cores. A page may now
    be only a second old, so a cache answers about one in five.
  hints:
    - >-
      Another machine can take over only if it already has the data. Which of the database's
      settings copies the data, and what happens to an order that was confirmed just before the
      copy?
    - >-
      Followers also answer pages. Multiply each rate by its work, and count the machines that must
      be left after one has stopped. Then ask which component no longer earns its rent.
    - >-
      Select Database, set Followers to 2, and turn on Synchronous replication. Remove the Cache to
      pay for the second follower.
  concepts: [replication-sync]
  settings: [database.replicas, database.synchronous, database.replica_reads, database.shards]
  survives: the loss of its database's machine
  teaser: The one machine that holds all your orders fails.
users:
  - {region: washington, peak_per_s: 20}
requests:
  - {name: page, share: 3, work_ms: 20, data_ms: 60, keys: 10000, stale_s: 1,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500}
providers:
  - {name: reviews, work_ms: 30, optional: true}
objectives: {p99_ms: 800, availability_percent: 99}
budget_dollars: 370
aims_incidents: true
days:
  - {name: crash, title: A machine stops, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: crash, of: service}]}
  - {name: slow-reviews, title: The reviews are slow, hidden: false, seconds: 8,
     incidents: [{what: slow, of: reviews, times: 50}]}
  - {name: database-crash, title: The database's machine stops, hidden: false, seconds: 12,
     p99_ms: 4000, availability_percent: 50, recovery_s: 4, incidents: [{what: spike, times: 3,
     at_s: 1}, {what: crash, of: database}]}
