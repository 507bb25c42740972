reasons: >-
  A follower keeps a replica of the data, and takes over when the leader's heartbeats stop. The
  leader confirms an order only when a follower has stored it too, because the new leader would
  otherwise lack the last ones. Friday evening needs three cores, so two small machines must be left
  after the crash. The cache saved only a fifth of that work, so its rent pays for the second
  follower.
cost: >-
  The database costs three times as much, every order waits for a round trip to a follower, and
  every page runs its query.
design:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {replicas: 2,
       synchronous: true}}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: reviews, part: provider, name: Reviews, x: 720, y: 160, settings: {provider: reviews}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
alternative_reasons: >-
  A wire from one database to another makes the second a follower. Drawn like this, the same three
  machines cost the same, and each can later get a size of its own.
alternative_cost: >-
  Every service needs a wire to each of them, and two orders in three reach a follower first, which
  passes them on to the leader.
alternative:
  boxes:
    - {id: people, part: people, name: Customers, x: 0, y: 0}
    - {id: shop, part: service, name: Shop, x: 480, y: 0, settings: {machines: 2}}
    - {id: database, part: database, name: Database, x: 720, y: 0, settings: {synchronous: true}}
    - {id: follower-1, part: database, name: First follower, x: 960, y: -160}
    - {id: follower-2, part: database, name: Second follower, x: 960, y: 160}
    - {id: balancer, part: balancer, name: Load balancer, x: 240, y: 0}
    - {id: reviews, part: provider, name: Reviews, x: 480, y: 160, settings: {provider: reviews}}
  wires:
    - {id: shop-database, source: shop, target: database}
    - {id: people-balancer, source: people, target: balancer}
    - {id: balancer-shop, source: balancer, target: shop}
    - {id: shop-reviews, source: shop, target: reviews, settings: {timeout_ms: 300, fallback: true}}
    - {id: database-follower-1, source: database, target: follower-1}
    - {id: database-follower-2, source: database, target: follower-2}
    - {id: shop-follower-1, source: shop, target: follower-1}
    - {id: shop-follower-2, source: shop, target: follower-2}
