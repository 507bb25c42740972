slug: shop-4
title: Pay by card
story: >-
  The strike is over, so pages are the same for everybody again, and may be ten minutes old.
  Customers now pay by card, and the shop calls the payment provider while they wait. On the last
  evening of the month, half the country is paying for something. The provider slows to a crawl, and
  your customers stare at a spinner.
not_judged: >-
  No card is ever declined, and the order in which payments finish does not matter.
chapter:
  lesson: "8.4"
  trouble: slow-payment
  unguided: true
  wires_by_hand: true
  start_percent: 35
  task: >-
    Confirm orders within 800 ms even while a payment takes 2 s instead of 100 ms. Five orders
    arrive each second, and the provider works on ten at once. A card may be charged up to 30
    seconds after its order, but every stored order must be charged exactly once, whichever
    component restarts. In this chapter, new components arrive unconnected, so you draw their wires.
  hints:
    - >-
      The customer needs to know that the order is stored, but need not wait for the charge.
      Something must hold that job, and something else must do it.
    - >-
      Two things can go wrong with a queued job. It can be delivered twice, so the provider must
      recognise a repeat. And it can be missing, because the order was stored while the queue was
      down.
    - >-
      Add a Queue and Workers. Draw wires from Shop to Queue, from Queue to Workers and from Workers
      to Payment, and remove the one from Shop to Payment. On Customers, set “Idempotency key” to
      per-operation. On Database, turn on Transactional outbox.
  concepts: [propagation-delay, idempotency, delivery-guarantees]
  parts: [queue, workers]
  settings: [people.idempotency_key, queue.at_once, workers.machines, workers.size,
    database.outbox]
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
  - {name: page, share: 3, work_ms: 20, data_ms: 60, keys: 10, stale_s: 600,
     must_reach_service: true, answer_bytes: 8000, providers: [reviews]}
  - {name: order, writes: true, work_ms: 20, data_ms: 20, stored_bytes: 500, providers: [payment],
     later_s: 30, later_only: [payment]}
providers:
  - {name: reviews, work_ms: 30, optional: true}
  - {name: payment, work_ms: 100, at_once: 10, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true, no_partial_writes: true}
budget_dollars: 435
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
  - {name: slow-payment, title: Payments are slow, hidden: false, seconds: 10,
     incidents: [{what: slow, of: payment, times: 20, for_s: 6}, {what: crash, of: workers, at_s: 6,
     for_s: 1}]}
  - {name: queue-down, title: The queue is down, hidden: false, seconds: 7,
     incidents: [{what: crash, of: queue, at_s: 1, for_s: 4}]}
