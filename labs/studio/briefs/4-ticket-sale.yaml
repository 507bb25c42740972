slug: ticket-sale
title: The ticket sale
story: |-
  When the monthly sale for a concert opens, ten times as many people come within a second. Most of them reload the page with the seats. A purchase may be acknowledged only when its seat is held in the database, but the payment may be processed asynchronously, within 40 seconds. The payment provider has a fixed capacity. You can rehearse the opening minute.

  Expect a flood from a few bots, and a slow evening on which some payments outlast any timeout. Nobody may be charged twice.

  The leader of the database can crash, or be cut off from its replicas. Purchases may then fail for four seconds, but no hold may be lost, and two leaders must never sell the same seats.
not_judged: >-
  The seats never run out, and two buyers never compete for one, so the conditional write and the
  expiry of holds are not tested. There is no waiting room, and nothing checks that the sale is fair.
sample: 10
users:
  - {region: frankfurt, peak_per_s: 12}
requests:
  - {name: seats, share: 4, work_ms: 40, data_ms: 30, keys: 10, stale_s: 5, public: true}
  - name: buy
    writes: true
    work_ms: 90
    data_ms: 20
    providers: [payment]
    later_s: 40
    later_only: [payment]
    stored_bytes: 400
providers:
  - {name: payment, work_ms: 250, at_once: 4, charges: true}
objectives: {p99_ms: 800, availability_percent: 99, no_duplicates: true, no_split_brain: true}
budget_dollars: 1100
days:
  - name: opening
    title: The opening minute
    hidden: false
    seconds: 60
    hours_per_month: 1
    incidents: [{what: spike, times: 10, rise_s: 1, for_s: 25}]
  - name: bots
    title: The bots arrive
    seconds: 8
    incidents: [{what: flood, times: 30}]
  - name: slow-payment
    title: Payments are slow
    incidents:
      - {what: slow, of: payment, times: 6, for_s: 7}
      - {what: slow, of: payment, times: 50, at_s: 9}
  - name: dead-leader
    title: The database's leader crashes
    p99_ms: 4000
    availability_percent: 50
    recovery_s: 4
    incidents: [{what: crash, of: database}]
  - name: cut-leader
    title: The database's leader is cut off
    p99_ms: 4000
    availability_percent: 50
    recovery_s: 4
    incidents: [{what: cut-leader}]
