slug: shop-10
title: A region goes dark
story: >-
  The shop now pays several salaries, and all of it runs in Washington. The forecast says that a
  storm may take all three zones off the network. You have an account in London with nothing in it,
  and too little money for a copy of everything. The bots and the payment provider will not wait for
  good weather.
not_judged: >-
  Traffic between regions is free. A zone that fails does so in every region at once. A lost region
  returns with its queue, in time for its payments.
chapter:
  lesson: "8.10"
  trouble: dead-region
  unguided: true
  wires_by_hand: true
  start_percent: 33
  task: >-
    Keep selling when any one region is lost, with every confirmed order stored and charged once.
    Requests may fail at first, but after five seconds the shop must work again, also if two bots
    come or payments are slow. Without Washington, London gets the whole peak: 14 pages, 5 orders
    and 5 photos a second. Estimate what that needs, draw it, and decide what London does without.
    Washington may shrink to pay for it.
  hints:
    - >-
      Follow one page and one order from the CDN through London, and list what each cannot do
      without. Then count the database's votes that are left without either region.
    - >-
      One database machine in each region and a witness in a third are three votes, so Washington
      can give up its followers. Its shop then needs a wire to London's database too. Payments can
      wait in the outbox, but bots must be refused.
    - >-
      In London, add a Rate limiter, a Service and a medium Database in zone b. Wire CDN to that
      limiter, the limiter to the service, and the service to London's database, Reviews and Queue.
      Wire Database and Shop to London's database too. Give the new wire to Reviews a timeout of 300
      ms and a fallback. On Database, set Followers to 0 and Witness to Toronto, and leave only zone
      c ticked.
  concepts: [design-blueprint, latency-distance, majority, split-brain]
  settings: [balancer.region, gateway.region, service.region, fleet.region, queue.region,
    workers.region, cache.region, database.region]
  survives: the loss of a whole region
  teaser: A storm takes a whole region off the network.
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
budget_dollars: 1290
aims_incidents: true
days:
  - {name: partition, title: The leader is cut off, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: cut-leader}]}
  - {name: slow-providers, title: The providers are slow and the queue is down, hidden: false,
     seconds: 10, p99_ms: 1500, incidents: [{what: slow, of: reviews, times: 50}, {what: slow,
     of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6, for_s: 1}, {what: crash,
     of: queue, at_s: 1, for_s: 4}]}
  - {name: sale, title: The sale day, hidden: false, seconds: 16, p99_ms: 2000,
     availability_percent: 98, incidents: [{what: spike, times: 8, at_s: 1, rise_s: 12}]}
  - {name: dead-zone, title: A zone loses power, hidden: false, seconds: 8, p99_ms: 3000,
     availability_percent: 92, recovery_s: 4, incidents: [{what: dead-zone}]}
  - {name: bots, title: The bots arrive, hidden: false, seconds: 6, p99_ms: 1000,
     incidents: [{what: flood, times: 15, users: 20}]}
  - {name: dead-region, title: A region goes dark, hidden: false, seconds: 12, p99_ms: 4000,
     availability_percent: 50, recovery_s: 5, incidents: [{what: dead-region}]}
  - {name: region-bots, title: Two bots come while a region is dark, hidden: false, seconds: 12,
     p99_ms: 4000, availability_percent: 50, recovery_s: 5, incidents: [{what: dead-region},
     {what: flood, times: 15}]}
  - {name: region-payments, title: Payments are slow while a region is dark, hidden: false,
     seconds: 12, p99_ms: 4000, availability_percent: 50, recovery_s: 5,
     incidents: [{what: dead-region}, {what: slow, of: payment, times: 20, for_s: 6}]}
