reasons: >-
  A large photo needs several round trips, and no machine makes the way to Sydney shorter. A CDN
  therefore serves the photos from nearby, and keeps them for an hour. The other bottleneck was the
  database's leader, which must apply every order. The sale's orders need 5.4 cores, so we took the
  large size, which is the simplest remedy as long as a larger machine exists. A small witness has
  the third vote.
cost: >-
  Each replica costs four times as much, and only two machines now hold the orders. A photo that you
  replace stays in the CDN until it expires.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b],
       settings: {replicas: 1, synchronous: true, failover: majority, size: large, outbox: true,
       witness: washington}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 1,
       burst: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
    - {id: limiter-balancer, source: limiter, target: balancer}
    - {id: people-cdn, source: people, target: cdn}
    - {id: cdn-limiter, source: cdn, target: limiter}
alternative_reasons: >-
  Three shards of small machines have six cores for writes, at the same price, and you can keep
  adding shards when no larger machine exists.
alternative_cost: >-
  There are nine database machines to run, and a query across all orders must ask every shard. In a
  second region, each shard will need its own replica and witness.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b, c],
       settings: {replicas: 2, synchronous: true, failover: majority, shards: 3, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 1,
       burst: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
    - {id: limiter-balancer, source: limiter, target: balancer}
    - {id: people-cdn, source: people, target: cdn}
    - {id: cdn-limiter, source: cdn, target: limiter}
