reasons: >-
  The CDN sends requests to the nearest region that answers, so London takes over when Washington is
  gone. Each region has one database machine, and a witness in Toronto has the third vote, so every
  confirmed order is in both regions. London has a limiter, because the bots would take its only
  machine. It does without a cache, a queue and workers: its payments wait in the outbox until
  Washington returns.
cost: >-
  Every order waits for a round trip to London, and one failed machine moves the leader across the
  Atlantic. While Washington is dark, pages are slower and nobody is charged.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 960, y: 0, zones: [c],
       settings: {synchronous: true, failover: majority, size: large, outbox: true,
       witness: toronto}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 1,
       burst: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
    - {id: l-limiter, part: gateway, name: London limiter, x: 0, y: 520, region: london,
       settings: {requests: 1, burst: 2}}
    - {id: l-shop, part: service, name: London shop, x: 480, y: 520, region: london}
    - {id: l-database, part: database, name: London database, x: 960, y: 520, region: london,
       zones: [b], settings: {size: medium}}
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
    - {id: cdn-l-limiter, source: cdn, target: l-limiter}
    - {id: l-limiter-l-shop, source: l-limiter, target: l-shop}
    - {id: l-shop-l-database, source: l-shop, target: l-database}
    - {id: database-l-database, source: database, target: l-database}
    - {id: shop-l-database, source: shop, target: l-database}
    - {id: l-shop-reviews, source: l-shop, target: reviews, settings: {timeout_ms: 300,
       fallback: true}}
    - {id: l-shop-queue, source: l-shop, target: queue}
alternative_reasons: >-
  London can do without the outbox instead, and call the payment provider while its customers wait.
  The bill is the same, and cards are charged however long Washington stays dark.
alternative_cost: >-
  When payments are slow, London's customers wait seconds for each order. And it is a dual write
  again, so a crash of London's machine can leave an order uncharged.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: -480, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 960, y: 0, zones: [c],
       settings: {synchronous: true, failover: majority, size: large, outbox: true,
       witness: toronto}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 1,
       burst: 2}}
    - {id: cdn, part: cdn, name: CDN, x: -240, y: 0, settings: {ttl_s: 3600}}
    - {id: l-limiter, part: gateway, name: London limiter, x: 0, y: 520, region: london,
       settings: {requests: 1, burst: 2}}
    - {id: l-shop, part: service, name: London shop, x: 480, y: 520, region: london}
    - {id: l-database, part: database, name: London database, x: 960, y: 520, region: london,
       zones: [b], settings: {size: medium}}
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
    - {id: cdn-l-limiter, source: cdn, target: l-limiter}
    - {id: l-limiter-l-shop, source: l-limiter, target: l-shop}
    - {id: l-shop-l-database, source: l-shop, target: l-database}
    - {id: database-l-database, source: database, target: l-database}
    - {id: shop-l-database, source: shop, target: l-database}
    - {id: l-shop-reviews, source: l-shop, target: reviews, settings: {timeout_ms: 300,
       fallback: true}}
    - {id: l-shop-payment, source: l-shop, target: payment}
