# Groups of concepts, under the names that people use. See docs/extending/authoring.md.
- slug: caching
  name: Caching
  search: [cache]
  summary: Where to put a cache, how to keep it fresh, what to evict, and how to survive a stampede.
  concepts: [cache-layers, cache-strategies, cache-invalidation, cache-eviction, cache-stampede, cdn]
  figure: caching/old-price
- slug: sharding
  name: Sharding
  search: [partitioning, data partitioning, database sharding, database partitioning]
  summary: How to split data across servers, choose a shard key, and move keys when the cluster grows.
  concepts: [sharding-horizontal-vertical, sharding-range, sharding-hash, consistent-hashing, sharding-geo, partitioning-overview, alphabet-sharding]
  figure: sharding/growth
- slug: replication
  name: Replication
  search: [replicas, database replication, data replication]
  summary: How replicas follow a leader, when a write is acknowledged, and what a reader sees in the meantime.
  concepts: [synchronisation-problem, leader-follower, replication-async, replication-sync, replication-quorum, multi-leader, multi-region-database]
  figure: tradeoffs/quorum
- slug: consistency
  name: Consistency
  search: [data consistency, consistency and availability]
  summary: Which guarantees a replicated store can give its readers, and what each costs during a network partition.
  concepts: [consistency-spectrum, session-guarantees, network-partition, cap, base, distributed-state, eventual-convergence]
  figure: tradeoffs/partition
- slug: consensus
  name: Consensus
  search: [Raft, consensus algorithms, distributed consensus, Raft consensus]
  summary: How servers elect a leader and agree on one log, although some of them crash or are cut off.
  concepts: [consensus, majority, raft-roles, raft-election, raft-replication, raft-partition, raft-guarantees, raft-persistence, raft-compaction, consensus-uses, leader-election, split-brain]
  figure: raft/islands
- slug: clocks
  name: Clocks and conflicts
  search: [clocks, time and ordering, conflict resolution]
  summary: How to order events without a shared clock, and what to do when two writes conflict.
  concepts: [event-ordering, last-write-wins, lamport-clock, vector-clock, hybrid-clock, application-merge, merge-crdt]
  figure: clocks/last-write-wins
- slug: transactions
  name: Transactions
  search: [database transactions]
  summary: How to change several rows or services together, with isolation levels, two-phase commit or a saga.
  concepts: [acid, data-versioning, two-phase-commit, saga]
  figure: transactions/coordinator
- slug: concurrency
  name: Concurrency and locks
  search: [concurrency, locks]
  summary: What goes wrong when two requests touch the same data, and how locks and leases prevent it.
  concepts: [race-condition, distributed-lock, deadlock, concurrency-parallelism]
  figure: locks/race
- slug: databases
  name: Databases and storage
  search: [databases, storage, data stores]
  summary: How to choose a data store, and how to keep its queries fast as the data grows.
  concepts: [db-indexes, query-optimisation, normalisation, materialised-views, batching-pagination, connection-pooling, nosql-families, sql-or-nosql, object-storage, hot-cold-data, distributed-file-system, big-data]
  figure: queries/indexes
- slug: messaging
  name: Queues and events
  search: [messaging, queues, message queues, events, event-driven architecture, event-driven systems]
  summary: How services communicate through a broker, and how to handle events that arrive late, twice or out of order.
  concepts: [event-types, event-isolation, propagation-delay, event-order-broken, partition-ordering, brokers, retry-dlq, idempotency, delivery-guarantees, event-replay, event-sourcing, batch-vs-stream, backpressure, event-fan-out, sync-vs-async, async-processing]
  figure: pipeline/delivery
- slug: load-balancing
  name: Load balancing
  search: [load balancers]
  summary: How to spread requests across servers and regions, and keep them away from those that have failed.
  concepts: [lb-strategies, lb-layers, global-load-distribution, health-monitoring, client-server-proxy]
  figure: tradeoffs/balancer
- slug: scalability
  name: Scalability
  search: [scaling]
  summary: When to scale up or out, how to follow the load, and why twice the servers rarely give twice the throughput.
  concepts: [single-vs-distributed, elasticity, bottleneck, nonlinear-scaling, behaviour-under-load, multi-region-scaling]
  figure: autoscale/advert
- slug: performance
  name: Performance
  search: [performance engineering, latency]
  summary: How to measure latency and throughput, find the bottleneck, and set objectives that you can keep.
  concepts: [latency-throughput, percentiles, bottleneck, sla-slo-sli, load-testing, performance-monitoring, trade-offs, lazy-loading, latency-distance, latency-budget, data-locality, edge-computing]
  figure: capacity/budget
- slug: resilience
  name: Resilience
  search: [resiliency, resilience patterns, failure handling]
  summary: How to keep one slow or failing service from taking the others down.
  concepts: [partial-failure, timeouts, retries, circuit-breaker, bulkhead, graceful-degradation, fault-propagation, frontend-resilience, chaos-engineering]
  figure: resilience/be-the-breaker
- slug: availability
  name: Availability and recovery
  search: [availability, reliability, backup and recovery]
  summary: How redundancy and failover keep a service up, and how backups bring it back after a disaster.
  concepts: [single-point-of-failure, failure-as-input, redundancy, high-availability, health-monitoring, failover, self-healing, availability-durability, backup-types, rto-rpo, recovery-types, geo-redundancy, regions-zones]
  figure: failover/arrangements
- slug: networking
  name: Networking and APIs
  search: [networking, protocols, network protocols, APIs, API design]
  summary: What happens between a browser and a server, and which protocol suits which kind of API.
  concepts: [request-flow, ip-dns, client-server-proxy, api-gateway, tcp, udp, http, response-compression, rest, real-time-communication, modern-api-protocols, serialization, cors]
  figure: protocols/slow-start
- slug: architecture
  name: Architecture
  search: [software architecture, service architecture]
  summary: When to split a monolith into services, where to draw the boundaries, and how the parts communicate.
  concepts: [microservices, system-evolution, communication-styles, architecture-styles, multi-tier, full-stack-distributed]
  figure: resilience/split
- slug: cloud
  name: Cloud and containers
  search: [cloud, cloud infrastructure]
  summary: How to run a service on rented machines, in containers or as functions, and what each way costs.
  concepts: [cloud, elasticity, regions-zones, containers, kubernetes, service-models, serverless, infrastructure-as-code, cloud-cost]
  figure: autoscale/placement
- slug: identity
  name: Authentication and authorisation
  search: [auth, authentication and authorization, identity, access control]
  summary: How a system knows who is asking, remembers it, and decides what they may do.
  concepts: [authentication, authorisation, web-sessions, session-vs-token, sso, hashing]
  figure: access/permissions
- slug: security
  name: Security
  search: [cybersecurity, web security]
  summary: How to find the threats to a system, stop the common attacks, and limit the damage of a break-in.
  concepts: [cia-triad, threat-modelling, attacks, defence-in-depth, encryption, tls-pki, api-security, rate-limiting, ddos, firewalls, zero-trust, security-monitoring, incident-response, secure-lifecycle]
  figure: access/intruder
- slug: system-design
  name: System design
  summary: How to get from requirements to an estimate and a design, and how to defend its trade-offs.
  concepts: [design-blueprint, back-of-envelope, design-qualities]
  figure: sharding/headroom
