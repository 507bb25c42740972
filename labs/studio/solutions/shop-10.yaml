reasons: >-
  The CDN sends requests to the nearest region that answers, so London takes over when Washington is
  gone. Washington and London have two votes each and a witness in Toronto has the fifth, so any two
  regions can elect a leader. A majority must also store each order before it is confirmed, which
  puts it into a second region.
cost: >-
  You pay for a standby that is idle nearly all year, and every order waits for a round trip to
  another region.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b], settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 1440, y: 0, zones: [a, b],
       settings: {replicas: 1, synchronous: true, failover: majority, size: medium,
       witness: toronto}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
    - {id: standby, part: service, name: Standby shop, x: 480, y: 480, region: london,
       settings: {size: medium}}
    - {id: replica, part: database, name: Standby database, x: 1440, y: 480, region: london,
       zones: [b, c], settings: {size: medium, synchronous: true, failover: majority, replicas: 1}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
    - {id: limiter-balancer, source: limiter, target: balancer}
    - {id: people-cdn, source: people, target: cdn}
    - {id: cdn-limiter, source: cdn, target: limiter}
    - {id: cdn-standby, source: cdn, target: standby}
    - {id: standby-replica, source: standby, target: replica}
    - {id: database-replica, source: database, target: replica}
    - {id: standby-payment, source: standby, target: payment}
    - {id: standby-reviews, source: standby, target: reviews, settings: {timeout_ms: 300,
       fallback: true}}
alternative_reasons: >-
  One replica in each region and the witness are also a majority without any one of them, and cost
  much less. But the failure of a single machine now moves the leader across the Atlantic, so the
  shop needs a wire to both databases.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b], settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 1440, y: 0, zones: [c],
       settings: {synchronous: true, failover: majority, size: medium, witness: toronto}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
    - {id: standby, part: service, name: Standby shop, x: 480, y: 480, region: london,
       settings: {size: medium}}
    - {id: replica, part: database, name: Standby database, x: 1440, y: 480, region: london,
       zones: [b], settings: {size: medium, synchronous: true, failover: majority}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
    - {id: limiter-balancer, source: limiter, target: balancer}
    - {id: people-cdn, source: people, target: cdn}
    - {id: cdn-limiter, source: cdn, target: limiter}
    - {id: cdn-standby, source: cdn, target: standby}
    - {id: standby-replica, source: standby, target: replica}
    - {id: database-replica, source: database, target: replica}
    - {id: standby-payment, source: standby, target: payment}
    - {id: standby-reviews, source: standby, target: reviews, settings: {timeout_ms: 300,
       fallback: true}}
    - {id: shop-replica, source: shop, target: replica}
