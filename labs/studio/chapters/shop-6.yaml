slug: shop-6
title: Nobody may notice
story: >-
  The shop recovers from a crash within seconds, and you were proud of that. Then a customer writes:
  “I pressed Buy and got an error, so I bought my tea elsewhere.” Tonight another machine stops, and
  you count how many such customers there are. And next week a television show will mention you,
  just as the shop's machines stall for a moment.
chapter:
  lesson: "8.6"
  trouble: crash
  unguided: true
  start_percent: 37
  task: >-
    When a machine of the shop or of the database stops, 99 % of the requests must still succeed
    within three seconds. A failover takes up to two seconds, and a page with slow reviews about 400
    ms. Your remedy must not make a bad day worse: when the peak of 20 requests a second grows to
    160 and the shop stalls for three seconds, it has to recover by itself.
  hints:
    - >-
      A request to a dead machine gets no answer. Another machine could serve it, if a caller gave
      up early enough and tried again. Which caller sees both kinds of crash?
    - >-
      The timeout must be longer than a page that waits for slow reviews, and all attempts together
      must outlast a failover. Retries in several layers multiply, and quick ones need a budget.
    - >-
      Select the wire from Load balancer to Shop. Set Timeout to 1000 ms, Attempts to 3 and “Retry
      budget” to 50 %, and leave every other wire at one attempt. The rush also needs a Cache.
  concepts: [failure-as-input, timeouts, retries, idempotency]
  settings: [wire.attempts, wire.backoff, wire.budget_percent, wire.breaker_failures]
  survives: a crash that no customer notices
  teaser: A customer sees one error during a crash, and buys her tea elsewhere.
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
budget_dollars: 505
aims_incidents: true
days:
  - {name: crash, title: A machine stops, hidden: false, seconds: 8, p99_ms: 3000,
     incidents: [{what: crash, of: service}]}
  - {name: newsletter, title: The newsletter goes out, hidden: false, seconds: 8,
     incidents: [{what: spike, times: 4}]}
  - {name: slow-reviews, title: The reviews are slow, hidden: false, seconds: 8,
     incidents: [{what: slow, of: reviews, times: 50}]}
  - {name: database-crash, title: The database's machine stops, hidden: false, seconds: 8,
     p99_ms: 3000, incidents: [{what: crash, of: database}]}
  - {name: slow-payment, title: Payments are slow and the queue is down, hidden: false, seconds: 10,
     incidents: [{what: slow, of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6,
     for_s: 1}, {what: crash, of: queue, at_s: 1, for_s: 4}]}
  - {name: partition, title: The leader is cut off, hidden: false, seconds: 10, p99_ms: 4000,
     availability_percent: 50, recovery_s: 4, incidents: [{what: cut-leader}]}
  - {name: storm, title: The shop stalls in a rush, hidden: false, seconds: 14, p99_ms: 3000,
     availability_percent: 65, recovery_s: 8, incidents: [{what: spike, times: 8, at_s: 1},
     {what: slow, of: service, times: 10, for_s: 3}]}
