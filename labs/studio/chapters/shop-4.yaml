slug: shop-4
title: Pay by card
story: >-
  Customers now pay by card, and the shop calls the payment provider while they wait. On the last
  evening of the month, half the country is paying for something. The provider slows to a crawl, and
  your customers stare at a spinner.
not_judged: >-
  No card is ever declined, and the order in which payments finish does not matter.
chapter:
  lesson: "8.4"
  trouble: slow-payment
  task: >-
    Confirm orders quickly even while payments are slow. A card may be charged up to 30 seconds
    after its order was confirmed, but it must be charged exactly once, even if the machine that
    charges it restarts.
  hints:
    - >-
      The customer needs to know that the order is stored, but need not wait for the charge.
      Something must hold that job until it is done.
    - >-
      A queue holds jobs, and workers do them. A job that was not acknowledged is delivered again,
      so the provider must be able to recognise a repeated charge.
    - >-
      Select Payment and add a Queue, which comes with its Workers. Then select Customers, and set
      “Idempotency key” to per-operation.
  concepts: [propagation-delay, idempotency, delivery-guarantees]
  parts: [queue, workers]
  settings: [people.idempotency_key, queue.at_once, workers.machines, workers.size]
  survives: "slow payments, without charging anybody twice"
  teaser: Customers start to pay by card, and the payment provider cannot keep up.
  delivers:
    boxes:
      - {id: payment, part: provider, name: Payment, x: 240, y: 320, settings: {provider: payment}}
    wires:
      - {id: service-payment, source: service, target: payment}
users:
  - {region: washington, peak_per_s: 20}
requests:
  - {name: page, share: 3, work_ms: 20, data_ms: 100, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500, providers: [payment],
     later_s: 30, later_only: [payment]}
providers:
  - {name: reviews, work_ms: 30, optional: true}
  - {name: payment, work_ms: 100, at_once: 10, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true}
budget_dollars: 495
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
  - {name: slow-payment, title: Payments are slow, hidden: false, seconds: 10,
     incidents: [{what: slow, of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6,
     for_s: 1}]}
