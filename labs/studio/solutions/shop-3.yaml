reasons: >-
  A follower keeps a replica of the data, and takes over when the leader's heartbeats stop. With
  asynchronous replication it would lack the last orders that the leader had confirmed. So the
  leader confirms an order only when the follower has stored it too.
cost: >-
  The database costs twice as much, and every order waits for a round trip to the follower.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 1,
       synchronous: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
alternative_reasons: >-
  A second database that is wired behind the first is a follower too. As a component of its own it
  can have another size, but the shop needs a wire to it, or nobody would call it after a failover.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {synchronous: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: cache, part: cache, name: Cache, x: 720, y: -160, settings: {ttl_s: 600}}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
    - {id: follower, part: database, name: Follower, x: 960, y: 0, settings: {synchronous: true}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-cache, source: shop, target: cache}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: database-follower, source: database, target: follower}
    - {id: shop-follower, source: shop, target: follower}
