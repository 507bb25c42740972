reasons: >-
  A leader now needs a majority, both to be elected and to commit a write. Of three machines, the
  one that is cut off can confirm nothing, while the other two elect a leader and go on. Any two
  majorities overlap, so the new leader has every confirmed order. The rush would need five cores of
  the two machines that go on, so the cache must take the pages off them.
cost: >-
  You pay for a third full replica, which must grow whenever the database does. If two of the three
  are lost, the database refuses orders although one machine still works.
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
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: shop-queue, source: shop, target: queue}
    - {id: queue-workers, source: queue, target: workers}
    - {id: workers-payment, source: workers, target: payment}
alternative_reasons: >-
  The third vote can be a witness, which stores no data. It saves only its storage today, but it
  stays small when the database needs larger machines.
alternative_cost: >-
  Only two machines hold the orders and can answer reads, so after one has failed there is no second
  copy.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0,
       settings: {idempotency_key: per-operation}}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 1,
       synchronous: true, failover: majority, outbox: true, witness: washington}}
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
