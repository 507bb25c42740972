# What Practice says about each exercise and brief. A lab has a card.yaml in its own folder. The
# minutes are estimates: for an exercise until its tests pass, and for a brief until the judge accepts
# a design. An exercise's concepts are those that passing it shows, and that a route must teach
# before it. A brief's lesson is the one by which the course has taught what our design of it uses.
exercise:
  echo: {lesson: "8.0", difficulty: easy, minutes: 10, concepts: [communication-styles]}
  unique-ids: {lesson: "8.2", difficulty: easy, minutes: 20, concepts: [distributed-state]}
  broadcast: {lesson: "8.2", difficulty: medium, minutes: 60, concepts: [eventual-convergence, partial-failure]}
  counter: {lesson: "8.3", difficulty: medium, minutes: 45, concepts: [merge-crdt, network-partition]}
  lock: {lesson: "8.3", difficulty: medium, minutes: 60, concepts: [distributed-lock, race-condition]}
  register: {lesson: "8.3", difficulty: hard, minutes: 90, concepts: [replication-quorum, consistency-spectrum]}
  consumer: {lesson: "8.4", difficulty: medium, minutes: 60, concepts: [idempotency, delivery-guarantees]}
  raft-election: {lesson: "8.5", difficulty: hard, minutes: 120, concepts: [raft-election, raft-roles, majority]}
  raft-replication: {lesson: "8.5", difficulty: hard, minutes: 240, concepts: [raft-replication, raft-guarantees, raft-partition]}
  raft-persistence: {lesson: "8.5", difficulty: medium, minutes: 60, concepts: [raft-persistence]}
  raft-snapshots: {lesson: "8.5", difficulty: hard, minutes: 180, concepts: [raft-compaction]}
  cache: {lesson: "8.9", difficulty: medium, minutes: 60, concepts: [cache-stampede, cache-invalidation]}
  # planted bugs
  shared-block: {lesson: "8.2", difficulty: easy, minutes: 20}
  quiet-feed: {lesson: "8.2", difficulty: easy, minutes: 20}
  leaky-fence: {lesson: "8.2", difficulty: easy, minutes: 15, concepts: [distributed-lock]}
  late-lease: {lesson: "8.2", difficulty: medium, minutes: 25, concepts: [distributed-lock]}
  short-quorum: {lesson: "8.3", difficulty: medium, minutes: 30, concepts: [replication-quorum]}
  two-bullies: {lesson: "8.3", difficulty: hard, minutes: 40, concepts: [leader-election, split-brain]}
  double-charge: {lesson: "8.4", difficulty: easy, minutes: 20, concepts: [idempotency]}
  stale-backup: {lesson: "8.6", difficulty: medium, minutes: 30, concepts: [failover]}
  stuck-flight: {lesson: "8.9", difficulty: medium, minutes: 20, concepts: [cache-stampede]}

brief:
  shop-0: {lesson: "8.0", difficulty: easy, minutes: 5}
  shop-1: {lesson: "8.1", difficulty: easy, minutes: 5}
  shop-2: {lesson: "8.2", difficulty: easy, minutes: 5}
  shop-3: {lesson: "8.3", difficulty: medium, minutes: 10}
  shop-4: {lesson: "8.4", difficulty: medium, minutes: 10}
  shop-5: {lesson: "8.5", difficulty: medium, minutes: 10}
  shop-6: {lesson: "8.6", difficulty: medium, minutes: 10}
  shop-7: {lesson: "8.7", difficulty: medium, minutes: 15}
  shop-8: {lesson: "8.8", difficulty: medium, minutes: 10}
  shop-9: {lesson: "8.9", difficulty: medium, minutes: 15}
  shop-10: {lesson: "8.10", difficulty: hard, minutes: 30}
  client: {lesson: "8.10", difficulty: medium, minutes: 35}
  shop: {lesson: "8.2", difficulty: easy, minutes: 15}
  shortener: {lesson: "8.6", difficulty: easy, minutes: 25}
  news: {lesson: "8.9", difficulty: medium, minutes: 35}
  ticket-sale: {lesson: "8.9", difficulty: medium, minutes: 45}
  video: {lesson: "8.9", difficulty: medium, minutes: 45}
  social-network: {lesson: "8.10", difficulty: medium, minutes: 45}
  sale-day: {lesson: "8.7", difficulty: medium, minutes: 45}
  bank: {lesson: "8.7", difficulty: hard, minutes: 45}
  messenger: {lesson: "8.10", difficulty: hard, minutes: 60}
  free-play: {difficulty: easy, minutes: 15}
incident:
  five-minutes: {lesson: "8.0", difficulty: easy, minutes: 5}
  first-night: {lesson: "8.6", difficulty: easy, minutes: 15}
  bank: {lesson: "8.6", difficulty: easy, minutes: 15}
  travel: {lesson: "8.6", difficulty: medium, minutes: 20}
  shop: {lesson: "8.6", difficulty: hard, minutes: 25}
  your-shop: {lesson: "8.6", difficulty: medium, minutes: 15}
  music: {lesson: "8.9", difficulty: medium, minutes: 20}
  messenger: {lesson: "8.9", difficulty: hard, minutes: 25}
