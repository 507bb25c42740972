reasons: >-
  The CDN sends requests to the nearest region that answers, so Toronto takes over when Washington
  is gone. No region holds a majority of the database's votes, so the other two can always elect a
  leader. Every order is stored in a second region before it is confirmed.
cost: >-
  You pay for a standby that is idle nearly all year, and every order waits for a round trip to
  another region.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b], settings: {machines: 2,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b, c],
       settings: {replicas: 1, synchronous: true, size: medium}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -140, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 140, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 280, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 280}
    - {id: workers, part: workers, name: Workers, x: 960, y: 280}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0}
    - {id: standby, part: service, name: Standby shop, x: 480, y: 420, region: toronto,
       settings: {size: medium}}
    - {id: replica, part: database, name: Standby database, x: 720, y: 420, region: toronto,
       settings: {size: medium, synchronous: true}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 700, attempts: 4}}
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
  A full replica in the third region can take the place of the witness. It costs more, but after the
  loss of a region, two copies of every order remain.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b], settings: {machines: 2,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b, c],
       settings: {replicas: 1, synchronous: true, size: medium}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -140, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 140, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 280, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 280}
    - {id: workers, part: workers, name: Workers, x: 960, y: 280}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0}
    - {id: standby, part: service, name: Standby shop, x: 480, y: 420, region: toronto,
       settings: {size: medium}}
    - {id: replica, part: database, name: Standby database, x: 720, y: 420, region: toronto,
       settings: {size: medium, synchronous: true}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 700, attempts: 4}}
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
