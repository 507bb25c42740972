reasons: >-
  The fleet adds machines as the crowd grows and returns them afterwards, so the sale costs only its
  hours. The top of the sale needs 14.5 cores, which is eight machines, and we allow ten. The three
  permanent machines stand in three zones, because a new one would start too late after a crash or a
  power cut. The database has a vote in each zone too, so any two are a majority.
cost: >-
  You pay all month for a third machine that an ordinary day does not need, and the bill now depends
  on the traffic.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b, c],
       settings: {replicas: 2, synchronous: true, failover: majority, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
alternative_reasons: >-
  Two permanent machines in two zones pay for no headroom, and leave all growth to the autoscaler.
  That saves almost $60 a month.
alternative_cost: >-
  The sale's p99 is about twice as high, and a crash takes half of the capacity, so one
  machine runs at over 70 % until another has started.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b], settings: {machines: 2,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b, c],
       settings: {replicas: 2, synchronous: true, failover: majority, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
