reasons: >-
  The load balancer gives up an attempt after 700 ms and tries again, which covers a dead machine of
  the shop as well as a failover of the database. It is the only layer that retries, because retries
  in several layers multiply. The idempotency key makes it harmless to repeat an order that had
  succeeded.
cost: >-
  It costs no money, but an overloaded shop can now get each request up to four times.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -140, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 140, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 280, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 280}
    - {id: workers, part: workers, name: Workers, x: 960, y: 280}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 700, attempts: 4}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
alternative_reasons: >-
  Three attempts of 900 ms also outlast a failover. They add less load when the shop is overloaded,
  but a customer whose machine has stopped waits longer for the second attempt.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -140, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 140, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 280, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 280}
    - {id: workers, part: workers, name: Workers, x: 960, y: 280}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop, settings: {timeout_ms: 900, attempts: 3}}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
