slug: shop-9
title: It was fast yesterday
story: >-
  A tea blogger in Sydney has discovered you, and the shop has new, large photos. Each order now
  also updates bonus points and statistics. Nothing has broken, and the mean latency looks fine.
  But on the next sale day, the complaints pour in.
chapter:
  lesson: "8.9"
  trouble: sale
  unguided: true
  predicts: true
  start_percent: 34
  task: >-
    Get through the sale again, and bring the p99 of an ordinary day back within 800 ms. The sale
    now climbs to 115 pages, 38 orders and 38 photos a second. An order takes 140 ms of a core in
    the database, whose machines come with 2, 4 or 8 cores. A photo has 120 kB and is the same for
    everybody, and one customer in six is in Sydney. The budget pays only for what is needed.
  hints:
    - >-
      Find where requests wait, fix that, and run the sale again, because there is more than one
      problem. A shop whose threads are all taken may only be waiting for something else.
    - >-
      Photos need not cross an ocean each time. Orders are writes, so no cache or follower can take
      them off the leader. Work out their cores, which one large leader or several small ones must
      have. A follower grows with its leader, but a vote need not.
    - >-
      Add a CDN right behind Customers. Then select Database, and set Size to large, Followers to 1
      and Witness to Washington, with the Zones a and b. Or keep its machines small, and set Shards
      to 3.
  concepts: [percentiles, bottleneck, cache-layers]
  parts: [cdn]
  settings: [cdn.ttl_s]
  survives: customers on the other side of the world
  teaser: Nothing breaks, and yet the shop is suddenly slow.
users:
  - {region: washington, peak_per_s: 20}
  - {region: sydney, peak_per_s: 4}
requests:
  - {name: page, share: 3, work_ms: 90, data_ms: 100, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 140, stored_bytes: 500, providers: [payment],
     later_s: 30, later_only: [payment]}
  - {name: photo, work_ms: 5, keys: 10, stale_s: 3600, public: true, answer_bytes: 120000}
providers:
  - {name: reviews, work_ms: 30, optional: true}
  - {name: payment, work_ms: 100, at_once: 10, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true, no_split_brain: true,
  no_partial_writes: true}
budget_dollars: 1200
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
  - {name: sale, title: The sale day, hidden: false, seconds: 18, p99_ms: 1500,
     availability_percent: 98, incidents: [{what: spike, times: 8, at_s: 1, rise_s: 14}]}
  - {name: dead-zone, title: A zone loses power, hidden: false, seconds: 8, p99_ms: 3000,
     availability_percent: 92, recovery_s: 4, incidents: [{what: dead-zone}]}
  - {name: bots, title: The bots arrive, hidden: false, seconds: 6, p99_ms: 1000,
     incidents: [{what: flood, times: 15, users: 20}]}
