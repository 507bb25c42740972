reasons: >-
  The shop stores the order and its payment job in one transaction, and answers at once. The outbox
  relays the job to a queue, so a queue that is down delays the charge and loses nothing. While the
  provider is slow, the backlog grows and no customer waits. Both the relay and the queue deliver at
  least once, so the customer's browser makes one idempotency key for the order, and the provider
  skips a key that it has seen. Now that pages can be cached again, we have also traded the second
  follower for a cache, which carries a larger rush for the same rent.
cost: >-
  You pay for a queue and a worker, and a customer can now get a confirmation for an order whose
  card is declined later.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 1,
       synchronous: true, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
alternative_reasons: >-
  The same queue, outbox and key work in a shop whose followers answer the pages. It has no cache,
  and three replicas of each order and its job.
alternative_cost: >-
  Orders share the database's cores with every page, so both are slower during the newsletter.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true, outbox: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: payment, part: provider, name: Payment, x: 1200, y: 320, settings: {provider: payment}}
    - {id: queue, part: queue, name: Queue, x: 720, y: 320}
    - {id: workers, part: workers, name: Workers, x: 960, y: 320}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
