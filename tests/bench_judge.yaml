# For bench_judge.py. Each design passes its brief, and misses the `new` scenario of the next one.
- design:
    boxes:
    - {id: people, part: people}
    - id: shop
      part: fleet
      zones: [a, b]
      settings: {machines: 2, most: 10}
    - id: database
      part: database
      zones: [a, b]
      settings: {replicas: 1, synchronous: true}
    - {id: balancer, part: balancer}
    - {id: cdn, part: cdn}
    - id: cache
      part: cache
      zones: [a, b]
      settings: {ttl_s: 600, machines: 2}
    - id: reviews
      part: provider
      settings: {provider: reviews}
    - id: payment
      part: provider
      settings: {provider: payment}
    - {id: queue, part: queue}
    - {id: cashier, part: workers}
    wires:
    - {id: shop--database, source: shop, target: database}
    - id: balancer--shop
      source: balancer
      target: shop
      settings: {timeout_ms: 700, attempts: 4}
    - {id: people--cdn, source: people, target: cdn}
    - {id: cdn--balancer, source: cdn, target: balancer}
    - id: shop--cache
      source: shop
      target: cache
      settings: {timeout_ms: 100}
    - id: shop--reviews
      source: shop
      target: reviews
      settings: {timeout_ms: 300, fallback: true}
    - {id: shop--queue, source: shop, target: queue}
    - {id: queue--cashier, source: queue, target: cashier}
    - {id: cashier--payment, source: cashier, target: payment}
- brief:
    slug: flood
    title: The bots
    users:
    - {region: washington, peak_per_s: 20}
    - {region: sydney, peak_per_s: 4}
    requests:
    - name: page
      share: 6
      work_ms: 90
      data_ms: 100
      keys: 10
      stale_s: 600
      must_reach_service: true
      answer_bytes: 8000
      providers: [reviews]
    - {name: picture, share: 2, work_ms: 5, keys: 30, stale_s: 3600, public: true, answer_bytes: 120000}
    - name: order
      share: 2
      writes: true
      work_ms: 30
      data_ms: 20
      stored_bytes: 500
      providers: [payment]
      later_s: 30
      later_only: [payment]
    providers:
    - {name: reviews, work_ms: 30, optional: true}
    - {name: payment, work_ms: 150, at_once: 8}
    objectives: {p99_ms: 800, availability_percent: 99}
    budget_dollars: 900
    days:
    - name: slow-reviews
      title: The reviews are slow
      hidden: false
      p99_ms: 1000
      incidents:
      - {what: slow, of: reviews, times: 50}
    - name: slow-payment
      title: Payments are slow
      hidden: false
      incidents:
      - {what: slow, of: payment, times: 8, for_s: 6}
    - name: sale
      title: The sale day
      hidden: false
      seconds: 22
      p99_ms: 1500
      availability_percent: 98
      incidents:
      - {what: spike, times: 7, at_s: 1, rise_s: 18}
    - name: dead-zone
      title: A zone is lost
      hidden: false
      p99_ms: 3000
      incidents:
      - {what: dead-zone}
    - name: bots
      title: The bots arrive
      hidden: false
      seconds: 8
      incidents:
      - {what: flood, times: 20}
  design:
    boxes:
    - {id: people, part: people}
    - id: shop
      part: fleet
      zones: [a, b]
      settings: {machines: 2, most: 10}
    - id: database
      part: database
      zones: [a, b]
      settings: {replicas: 1, synchronous: true}
    - {id: balancer, part: balancer}
    - {id: cdn, part: cdn}
    - id: cache
      part: cache
      zones: [a, b]
      settings: {ttl_s: 600, machines: 2}
    - id: reviews
      part: provider
      settings: {provider: reviews}
    - id: payment
      part: provider
      settings: {provider: payment}
    - {id: queue, part: queue}
    - {id: cashier, part: workers}
    - id: limiter
      part: gateway
      settings: {requests: 2}
    wires:
    - {id: shop--database, source: shop, target: database}
    - id: balancer--shop
      source: balancer
      target: shop
      settings: {timeout_ms: 700, attempts: 4}
    - {id: people--cdn, source: people, target: cdn}
    - id: shop--cache
      source: shop
      target: cache
      settings: {timeout_ms: 100}
    - id: shop--reviews
      source: shop
      target: reviews
      settings: {timeout_ms: 300, fallback: true}
    - {id: shop--queue, source: shop, target: queue}
    - {id: queue--cashier, source: queue, target: cashier}
    - {id: cashier--payment, source: cashier, target: payment}
    - {id: cdn--limiter, source: cdn, target: limiter}
    - {id: limiter--balancer, source: limiter, target: balancer}
  new: bots
- brief:
    slug: bottleneck
    title: It was fast yesterday
    users:
    - {region: washington, peak_per_s: 20}
    - {region: sydney, peak_per_s: 4}
    requests:
    - name: page
      share: 6
      work_ms: 90
      data_ms: 100
      keys: 10
      stale_s: 600
      must_reach_service: true
      answer_bytes: 8000
      providers: [reviews]
    - {name: picture, share: 2, work_ms: 5, keys: 30, stale_s: 3600, public: true, answer_bytes: 120000}
    - name: order
      share: 4
      writes: true
      work_ms: 30
      data_ms: 160
      stored_bytes: 500
      providers: [payment]
      later_s: 30
      later_only: [payment]
    providers:
    - {name: reviews, work_ms: 30, optional: true}
    - {name: payment, work_ms: 150, at_once: 8}
    objectives: {p99_ms: 800, availability_percent: 99}
    budget_dollars: 1500
    days:
    - name: slow-reviews
      title: The reviews are slow
      hidden: false
      p99_ms: 1000
      incidents:
      - {what: slow, of: reviews, times: 50}
    - name: slow-payment
      title: Payments are slow
      hidden: false
      incidents:
      - {what: slow, of: payment, times: 8, for_s: 6}
    - name: sale
      title: The sale day
      hidden: false
      seconds: 22
      p99_ms: 1500
      availability_percent: 98
      incidents:
      - {what: spike, times: 7, at_s: 1, rise_s: 18}
    - name: dead-zone
      title: A zone is lost
      hidden: false
      p99_ms: 3000
      incidents:
      - {what: dead-zone}
    - name: bots
      title: The bots arrive
      hidden: false
      seconds: 8
      incidents:
      - {what: flood, times: 20}
  design:
    boxes:
    - {id: people, part: people}
    - id: shop
      part: fleet
      zones: [a, b]
      settings: {machines: 2, most: 10}
    - id: database
      part: database
      zones: [a, b]
      settings: {replicas: 1, synchronous: true, shards: 3, size: medium}
    - {id: balancer, part: balancer}
    - {id: cdn, part: cdn}
    - id: cache
      part: cache
      zones: [a, b]
      settings: {ttl_s: 600, machines: 2}
    - id: reviews
      part: provider
      settings: {provider: reviews}
    - id: payment
      part: provider
      settings: {provider: payment}
    - {id: queue, part: queue}
    - {id: cashier, part: workers}
    - id: limiter
      part: gateway
      settings: {requests: 2}
    wires:
    - {id: shop--database, source: shop, target: database}
    - id: balancer--shop
      source: balancer
      target: shop
      settings: {timeout_ms: 700, attempts: 4}
    - {id: people--cdn, source: people, target: cdn}
    - id: shop--cache
      source: shop
      target: cache
      settings: {timeout_ms: 100}
    - id: shop--reviews
      source: shop
      target: reviews
      settings: {timeout_ms: 300, fallback: true}
    - {id: shop--queue, source: shop, target: queue}
    - {id: queue--cashier, source: queue, target: cashier}
    - {id: cashier--payment, source: cashier, target: payment}
    - {id: cdn--limiter, source: cdn, target: limiter}
    - {id: limiter--balancer, source: limiter, target: balancer}
  new: sale
- brief:
    slug: global
    title: A region goes dark
    users:
    - {region: washington, peak_per_s: 20}
    - {region: sydney, peak_per_s: 4}
    requests:
    - name: page
      share: 6
      work_ms: 90
      data_ms: 100
      keys: 10
      stale_s: 600
      must_reach_service: true
      answer_bytes: 8000
      providers: [reviews]
    - {name: picture, share: 2, work_ms: 5, keys: 30, stale_s: 3600, public: true, answer_bytes: 120000}
    - name: order
      share: 4
      writes: true
      work_ms: 30
      data_ms: 160
      stored_bytes: 500
      providers: [payment]
      later_s: 30
      later_only: [payment]
    providers:
    - {name: reviews, work_ms: 30, optional: true}
    - {name: payment, work_ms: 150, at_once: 8}
    objectives: {p99_ms: 800, availability_percent: 99}
    budget_dollars: 1850
    days:
    - name: slow-reviews
      title: The reviews are slow
      hidden: false
      p99_ms: 1000
      incidents:
      - {what: slow, of: reviews, times: 50}
    - name: slow-payment
      title: Payments are slow
      hidden: false
      incidents:
      - {what: slow, of: payment, times: 8, for_s: 6}
    - name: sale
      title: The sale day
      hidden: false
      seconds: 22
      p99_ms: 1500
      availability_percent: 98
      incidents:
      - {what: spike, times: 7, at_s: 1, rise_s: 18}
    - name: dead-zone
      title: A zone is lost
      hidden: false
      p99_ms: 3000
      incidents:
      - {what: dead-zone}
    - name: bots
      title: The bots arrive
      hidden: false
      seconds: 8
      incidents:
      - {what: flood, times: 20}
    - name: dead-region
      title: A region is lost
      hidden: false
      seconds: 16
      p99_ms: 4000
      availability_percent: 70
      incidents:
      - {what: dead-region}
  design:
    boxes:
    - {id: people, part: people}
    - id: shop
      part: fleet
      zones: [a, b]
      settings: {machines: 2, most: 10}
    - id: database
      part: database
      zones: [a, b]
      settings: {replicas: 1, synchronous: true, shards: 3, size: medium}
    - {id: balancer, part: balancer}
    - {id: cdn, part: cdn}
    - id: cache
      part: cache
      zones: [a, b]
      settings: {ttl_s: 600, machines: 2}
    - id: reviews
      part: provider
      settings: {provider: reviews}
    - id: payment
      part: provider
      settings: {provider: payment}
    - {id: queue, part: queue}
    - {id: cashier, part: workers}
    - id: limiter
      part: gateway
      settings: {requests: 2}
    - id: standby
      part: service
      region: london
      settings: {size: medium}
    - id: database-2
      part: database
      region: london
      settings: {shards: 3}
    wires:
    - {id: shop--database, source: shop, target: database}
    - id: balancer--shop
      source: balancer
      target: shop
      settings: {timeout_ms: 700, attempts: 4}
    - {id: people--cdn, source: people, target: cdn}
    - id: shop--cache
      source: shop
      target: cache
      settings: {timeout_ms: 100}
    - id: shop--reviews
      source: shop
      target: reviews
      settings: {timeout_ms: 300, fallback: true}
    - {id: shop--queue, source: shop, target: queue}
    - {id: queue--cashier, source: queue, target: cashier}
    - {id: cashier--payment, source: cashier, target: payment}
    - {id: cdn--limiter, source: cdn, target: limiter}
    - {id: limiter--balancer, source: limiter, target: balancer}
    - {id: cdn--standby, source: cdn, target: standby}
    - {id: standby--database-2, source: standby, target: database-2}
    - {id: database--database-2, source: database, target: database-2}
    - {id: standby--reviews, source: standby, target: reviews}
    - {id: standby--payment, source: standby, target: payment}
  new: dead-region
