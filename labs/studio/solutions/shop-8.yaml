reasons: >-
  The rate limiter keeps a token bucket for each user, so the bots use up their own tokens and
  nobody else's. A limit of one request a second lets 20 of their 300 through, which the shop's
  spare cores can carry. It stands at the front, where a refused request has cost almost nothing.
cost: >-
  Every request passes one more component, which you pay for all month. A customer who clicks three
  times in a second is refused, and an attacker with thousands of addresses is not.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: -240, y: 0,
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
    - {id: limiter, part: gateway, name: Rate limiter, x: 0, y: 0, settings: {requests: 1,
       burst: 2}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
    - {id: people-limiter, source: people, target: limiter}
    - {id: limiter-balancer, source: limiter, target: balancer}
alternative_reasons: >-
  The rate limiter can balance the load too, so it can replace the load balancer, which saves a hop
  and its rent. This shop also has a witness in place of its second follower.
alternative_cost: >-
  One component has two jobs, and the pages that the bots do get fall on two database machines
  instead of three.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: fleet, name: Shop, x: 480, y: 0, zones: [a, b, c], settings: {machines: 3,
       most: 10}}
    - {id: database, part: database, name: Database, x: 720, y: 0, zones: [a, b],
       settings: {replicas: 1, synchronous: true, failover: majority, outbox: true,
       witness: washington}}
    - {id: limiter, part: gateway, name: Rate limiter, x: 240, y: 0, settings: {requests: 1,
       burst: 2}}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-limiter, source: people, target: limiter}
    - {id: limiter-shop, source: limiter, target: shop, settings: {timeout_ms: 1000, attempts: 3,
       budget_percent: 50}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
