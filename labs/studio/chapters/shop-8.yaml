slug: shop-8
title: The bots
story: >-
  A rival wants your prices. Twenty bots start to crawl the shop, with fifteen times the traffic of
  all your customers together. They ask for pages that nobody else wants, so the cache has none of
  them.
not_judged: >-
  Each bot keeps its address. Nobody tries to log in or to steal data.
chapter:
  lesson: "8.8"
  trouble: bots
  unguided: true
  start_percent: 42
  task: >-
    Keep serving your customers while the bots are there, without buying machines for the bots. Each
    of the 20 bots sends 15 requests a second. Your customers send 20 a second in all, and one of
    them sometimes two in a row. Every page that a bot gets costs 90 ms of a core in the shop and
    100 ms in the database, so work out how many the shop and the database can take.
  hints:
    - >-
      More machines would only serve the bots faster. What tells a bot from a customer, and where
      can you refuse it before it costs any work?
    - >-
      One limit for everybody refuses customers as often as bots. With a limit for each user, the
      shop gets twenty times that limit, and at the start twenty times the burst.
    - >-
      Add a Rate limiter between Customers and Load balancer. Leave “Limit per” at user, and set
      Limit to 1 and Burst to 2.
  concepts: [rate-limiting]
  parts: [gateway]
  settings: [gateway.per, gateway.requests, gateway.burst]
  survives: a flood of bots
  teaser: Twenty bots discover your shop, and they never get tired.
users:
  - {region: washington, peak_per_s: 20}
requests:
  - {name: page, share: 3, work_ms: 90, data_ms: 100, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500, providers: [payment],
     later_s: 30, later_only: [payment]}
providers:
  - {name: reviews, work_ms: 30, optional: true}
  - {name: payment, work_ms: 100, at_once: 10, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true, no_split_brain: true,
  no_partial_writes: true}
budget_dollars: 700
aims_incidents: true
days:
  - {name: crash, title: A machine stops, hidden: false, seconds: 8, p99_ms: 3000,
     incidents: [{what: crash, of: service}]}
  - {name: partition, title: The leader is cut off, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: cut-leader}]}
  - {name: slow-providers, title: The providers are slow and the queue is down, hidden: false,
     seconds: 10, p99_ms: 1500, incidents: [{what: slow, of: reviews, times: 50}, {what: slow,
     of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6, for_s: 1}, {what: crash,
     of: queue, at_s: 1, for_s: 4}]}
  - {name: sale, title: The sale day, hidden: false, seconds: 16, p99_ms: 2000,
     availability_percent: 98, incidents: [{what: spike, times: 10, at_s: 1, rise_s: 14}]}
  - {name: dead-zone, title: A zone loses power, hidden: false, seconds: 8, p99_ms: 3000,
     availability_percent: 92, recovery_s: 4, incidents: [{what: dead-zone}]}
  - {name: bots, title: The bots arrive, hidden: false, seconds: 6, p99_ms: 1000,
     incidents: [{what: flood, times: 15, users: 20}]}
