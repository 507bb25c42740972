slug: shop-7
title: The sale and the power cut
story: >-
  Pages now recommend teas to each customer, which is much more work. On the monthly sale day the
  crowd grows by the hour, until it is ten times the usual peak. And you have just learned that all
  your machines stand in one data centre, which can lose power.
not_judged: >-
  A lost zone returns within seconds, so payments can wait in the queue for workers that stand in it.
chapter:
  lesson: "8.7"
  trouble: sale
  unguided: true
  predicts: true
  start_percent: 33
  task: >-
    Get through the sale, which climbs to 150 pages and 50 orders a second. A page now takes 90 ms
    of a core in the shop, and 100 ms in the database if it gets there. An order takes 20 ms in each,
    and a small machine has two cores. The shop must also keep selling when any one zone goes dark,
    and a crash must still go unnoticed.
  hints:
    - >-
      Multiply each rate by its work to get the cores that the sale needs. Do the same for an
      ordinary evening on which one machine has just stopped.
    - >-
      The budget does not rent the sale's machines all month, so they must start as the load grows,
      and the upper limit must allow enough of them. A power cut needs machines that already run
      somewhere else, and a database that keeps its majority whichever zone fails.
    - >-
      Select Shop, and set Type to Autoscaled fleet, “Fewest machines” to 3 and “Most machines” to
      10. Tick the Zones a, b and c, and give Database a vote in each zone.
  concepts: [cloud, regions-zones]
  parts: [fleet]
  settings: [fleet.machines, fleet.most, fleet.busy_percent, fleet.size, fleet.zones, service.zones,
    workers.zones, cache.zones, database.zones, wire.rule]
  survives: a sale day and the loss of a zone
  teaser: A sale brings ten times the crowd, and a data centre loses power.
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
budget_dollars: 560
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
