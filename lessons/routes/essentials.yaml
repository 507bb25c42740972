title: Essentials
summary: The central ideas of every lesson, with live labs, one real system, one night on call, a shop that you grow and a design of your own.
other_lessons: main
steps:
  # 8.0
  - page: 8.0/stops
  - brief: shop-0
  - page: 8.0/what
  - page: 8.0/sync
  - page: 8.0/talk
  - page: 8.0/distance
  - incident: five-minutes
  - exercise: echo

  # 8.1
  - page: 8.1/cdn
  - page: 8.1/stale
  - brief: shop-1

  # 8.2
  - page: 8.2/race
  - page: 8.2/partial
  - brief: shop-2

  # 8.3
  - page: 8.3/hard
  - page: 8.3/copies
  - page: 8.3/partition
  - page: 8.3/sharding
  - page: 8.3/rebalancing
  - page: 8.3/order
  - page: 8.3/transactions
  - page: 8.3/two-phase-commit
  - page: 8.3/dynamo
  - brief: shop-3

  # 8.4
  - page: 8.4/click
  - page: 8.4/delay
  - page: 8.4/idempotency
  - page: 8.4/keys
  - brief: shop-4

  # 8.5
  - page: 8.5/hard
  - page: 8.5/election
  - page: 8.5/write
  - page: 8.5/complete-log
  - page: 8.5/etcd
  - page: 8.5/github
  - brief: shop-5

  # 8.6
  - page: 8.6/input
  - page: 8.6/timeouts
  - page: 8.6/retries
  - page: 8.6/on-call
  - brief: shop-6
  - incident: your-shop

  # 8.7
  - page: 8.7/cloud
  - page: 8.7/zones
  - page: 8.7/production
  - brief: shop-7

  # 8.8
  - page: 8.8/authentication
  - page: 8.8/rate-limiting
  - brief: shop-8

  # 8.9
  - page: 8.9/yesterday
  - page: 8.9/percentiles
  - page: 8.9/bottleneck
  - page: 8.9/layers
  - page: 8.9/stampede
  - brief: shop-9

  # 8.10
  - page: 8.10/sheet
  - page: 8.10/envelope
  - page: 8.10/design
  - page: 8.10/messenger-order
  - page: 8.10/technology
  - page: 8.10/qualities
  - page: 8.10/whatsapp
  - brief: shop-10
  - brief: client

former_pages:
  0.5.0: [
    8.0/stops, 8.0/sync, 8.0/talk, 8.0/distance,
    8.1/whole, 8.1/stale,
    8.2/hurt, 8.2/partial, 8.2/race,
    8.3/hard, 8.3/copies, 8.3/partition, 8.3/split-brain, 8.3/sharding, 8.3/rebalancing, 8.3/transactions,
    8.4/click, 8.4/delay, 8.4/failure, 8.4/idempotency,
    8.5/hard, 8.5/election, 8.5/write, 8.5/etcd,
    8.6/input, 8.6/timeouts, 8.6/on-call,
    8.7/lb-strategies,
    8.8/one-digit,
    8.9/yesterday, 8.9/percentiles, 8.9/bottleneck, 8.9/layers,
    8.10/sheet, 8.10/studio,
  ]
  0.6.0: [
    8.0/stops, 8.0/sync, 8.0/talk, 8.0/distance,
    8.1/whole, 8.1/stale,
    8.2/hurt, 8.2/partial, 8.2/race,
    8.3/hard, 8.3/copies, 8.3/partition, 8.3/split-brain, 8.3/sharding, 8.3/order,
    8.4/click, 8.4/delay, 8.4/order, 8.4/failure, 8.4/idempotency, 8.4/history,
    8.5/hard, 8.5/election, 8.5/write, 8.5/etcd,
    8.6/input, 8.6/timeouts, 8.6/breaker, 8.6/on-call,
    8.7/cloud, 8.7/zones, 8.7/lb-strategies,
    8.8/one-digit, 8.8/authentication, 8.8/zero-trust,
    8.9/yesterday, 8.9/percentiles, 8.9/bottleneck, 8.9/layers,
    8.10/sheet, 8.10/studio,
  ]
  0.7.1: [
    8.0/stops, 8.0/sync, 8.0/talk, 8.0/distance,
    8.1/whole, 8.1/stale,
    8.2/hurt, 8.2/partial, 8.2/race,
    8.3/hard, 8.3/copies, 8.3/partition, 8.3/split-brain, 8.3/sharding, 8.3/rebalancing, 8.3/order, 8.3/transactions,
    8.4/click, 8.4/delay, 8.4/order, 8.4/failure, 8.4/idempotency, 8.4/history,
    8.5/hard, 8.5/election, 8.5/write, 8.5/etcd,
    8.6/input, 8.6/timeouts, 8.6/breaker, 8.6/on-call,
    8.7/cloud, 8.7/zones, 8.7/lb-strategies,
    8.8/one-digit, 8.8/authentication, 8.8/zero-trust,
    8.9/yesterday, 8.9/percentiles, 8.9/bottleneck, 8.9/layers,
    8.10/sheet, 8.10/studio,
  ]
  0.8.0: [
    8.0/stops, 8.0/what, 8.0/sync, 8.0/talk, 8.0/distance,
    8.1/whole, 8.1/cdn, 8.1/stale,
    8.2/hurt, 8.2/race, 8.2/partial,
    8.3/hard, 8.3/copies, 8.3/partition, 8.3/sharding, 8.3/rebalancing, 8.3/transactions, 8.3/dynamo,
    8.4/click, 8.4/delay, 8.4/order, 8.4/failure, 8.4/idempotency, 8.4/keys,
    8.5/hard, 8.5/election, 8.5/write, 8.5/complete-log, 8.5/etcd, 8.5/github,
    8.6/input, 8.6/timeouts, 8.6/retries, 8.6/breaker, 8.6/on-call,
    8.7/cloud, 8.7/zones, 8.7/production, 8.7/lb-strategies,
    8.8/one-digit, 8.8/authentication, 8.8/rate-limiting, 8.8/zero-trust,
    8.9/yesterday, 8.9/percentiles, 8.9/bottleneck, 8.9/layers, 8.9/stampede,
    8.10/sheet, 8.10/envelope, 8.10/design, 8.10/messenger-order, 8.10/technology, 8.10/qualities, 8.10/whatsapp,
  ]

tasks_added_after:
  0.7.1: [
    brief: shop-0, brief: shop-1, brief: shop-2, brief: shop-3, brief: shop-4, brief: shop-5,
    brief: shop-6, brief: shop-7, brief: shop-8, brief: shop-9, brief: shop-10,
    incident: your-shop,
  ]
  0.8.0: [brief: client]

tasks_removed_after:
  0.7.1: [incident: first-night, brief: shop]
