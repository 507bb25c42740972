reasons: >-
  The load balancer gives up an attempt after a second and tries again, which covers a dead machine
  of the shop as well as a failover of the database. It is the only layer that retries, because
  retries in several layers multiply. Its retry budget of 50 % is enough when one of two machines
  fails, and keeps an overloaded shop from getting each request three times. The idempotency key
  makes it harmless to repeat an order that had succeeded.
cost: >-
  It costs no money, but a customer whose machine has stopped waits a whole second. When many
  requests fail at once, the budget runs out and customers see errors.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true, failover: majority, outbox: true}}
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
  The customers' browsers can retry instead, which also covers the load balancer and the way to it.
  Their attempts are shorter, so a dead machine of the shop delays a customer less.
alternative_cost: >-
  Short attempts give up on slow answers sooner, so only the retry budget keeps them from feeding a
  storm. And you cannot change a policy quickly once it is in their browsers.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true, failover: majority, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer, settings: {timeout_ms: 700,
       attempts: 4, budget_percent: 20}}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
