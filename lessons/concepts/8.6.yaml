- slug: failure-as-input
  name: "Design for failure"
  terms: [fault tolerance]
  search: [plan for failure, things break, Murphy, everything fails, failure as a design input, fault tolerance, reliability, resilience, failure mode]
  section: input
  labs: [resilience]
  needs: [partial-failure, single-point-of-failure]
  definition: >-
    Treating each component's failures as part of the requirements, like the load: how often and how it fails, what detects that, what users
    get in the meantime, and what recovers it. The goal is fault tolerance.
- slug: redundancy
  name: "Redundancy"
  terms: [redundancy, redundant, active-active, active-passive]
  search: [spare server, backup server, have two of everything, N+1, standby, active-active, active-passive, headroom]
  section: redundancy
  labs: [failover]
  needs: [failure-as-input, high-availability]
  definition: >-
    Running more components than the load needs, so that others can take over from one that fails. $N+1$ adds one spare, active-passive
    keeps a standby waiting, and active-active lets all of them serve. Size them so that the survivors stay at or below 60 % utilisation.
- slug: failover
  name: "Failover"
  search: [switch to the backup server, main server dies, "primary is down, what now", automatic switch, failback, promote a standby, fencing, virtual IP, server crashes, Sentinel]
  section: failover
  labs: [failover, postgresql]
  needs: [redundancy, health-monitoring, split-brain]
  definition: >-
    Moving the work of a failed component to a standby: detect the failure, fence the old primary, promote the standby and re-route the
    clients. The downtime is the sum of these four steps.
- slug: high-availability
  name: "High availability"
  terms: [MTBF, MTTR, high availability]
  search: [uptime, downtime per year, "99.9 percent", "99.99% uptime", five nines, always online, HA, how often is it down, nines, MTBF, MTTR, correlated failure, canary, rollback]
  section: nines
  labs: [failover]
  needs: [failure-as-input]
  definition: >-
    Keeping a system up nearly all the time, measured in nines: 99.9 % allows 43 minutes of downtime in 30 days. With the mean time between
    failures and the mean time to recovery, $A = \text{MTBF} / (\text{MTBF} + \text{MTTR})$.
- slug: availability-durability
  name: "Availability and durability"
  search: [online but data lost, is my data safe, difference between available and durable, data loss, eleven nines]
  section: durability
  labs: [recovery]
  needs: [high-availability, replication-async]
  definition: >-
    Availability is whether you can reach your data now, and durability is whether it still exists. Replication protects both from hardware
    failures, but neither from a deletion, which is replicated too.
- slug: health-monitoring
  name: "Health checks and monitoring"
  terms: [health check, liveness probe, readiness probe]
  search: [is the server dead or slow, how do I know that a server is down, heartbeat, ping a server, health endpoint, liveness probe, failure detection, false alarms, false positive, readiness probe, alert, Prometheus, PromQL, cardinality]
  section: health
  labs: [failover]
  needs: [partial-failure, observability]
  definition: >-
    Probing an instance at intervals and declaring it unhealthy after several failures in a row, while alerts on metrics warn of what probes
    cannot see. A higher failure threshold slows detection, and a lower one causes false positives.
- slug: self-healing
  name: "Self-healing"
  search: [restart automatically, repairs itself, crashed program starts again, auto restart, CrashLoopBackOff, reconciliation loop]
  section: healing
  labs: [autoscale]
  needs: [health-monitoring]
  definition: >-
    A reconciliation loop that compares what should be running with what is, and restarts or replaces failed instances. It needs backoff,
    and a limit beyond which it stops and pages a person.
- slug: circuit-breaker
  name: "Circuit breaker"
  terms: [circuit breaker]
  search: [stop calling a broken service, fail fast, Hystrix, fuse, closed, open, half-open, fallback]
  section: breaker
  labs: [resilience]
  needs: [timeouts, retries]
  definition: >-
    A guard in the caller that stops calling a failing dependency. When closed it lets calls through and tracks their failure rate, when
    open it fails them at once, and when half-open it lets one trial call decide.
- slug: timeouts
  name: "Timeouts"
  terms: [timeout]
  search: [timeout, how long should I wait for an answer, request hangs, give up waiting, no response, time-out, deadline propagation, thread pool exhaustion, downstream dependency]
  section: timeouts
  labs: [resilience]
  needs: [partial-failure]
  definition: >-
    A timeout is the longest that a caller waits before it gives up and frees its resources. Derive it from a high latency percentile of the
    downstream service, and propagate what is left of the user's deadline.
- slug: retries
  name: "Retries with backoff"
  terms: [exponential backoff, jitter, retry storm, retry budget]
  search: [try again, retry storm, all clients reconnect together, exponential backoff, how often should I retry, reconnect, limited retries, jitter, retry budget, metastable failure, transient fault]
  section: retries
  labs: [resilience]
  needs: [timeouts, idempotency]
  definition: >-
    Repeating an idempotent call after a transient failure, with few attempts, exponential backoff, jitter and a retry budget. Unlimited
    retries cause a retry storm, which can keep a service down after the original cause has gone.
- slug: bulkhead
  name: "Bulkheads"
  terms: [bulkhead, shuffle sharding]
  search: [one feature uses up all threads, separate pools, keep a failure in one part, ship, isolation, blast radius, shuffle sharding]
  section: bulkheads
  labs: [resilience]
  needs: [fault-propagation, timeouts]
  definition: >-
    A bulkhead is a separate pool of threads, connections or workers for each dependency or customer. It limits the blast radius, because a
    failure can exhaust only its own pool.
- slug: backup-types
  name: "Backups: full, incremental, differential"
  terms: [incremental backup, differential backup]
  search: [backup, how often should I back up, restore deleted data, accidentally deleted the database, copy of the data, 3-2-1 rule, offsite, backup chain]
  section: backups
  labs: [recovery]
  needs: [availability-durability]
  definition: >-
    A full backup copies everything, an incremental one the changes since the last backup, and a differential one the changes since the last
    full backup. The 3-2-1 rule asks for three copies on two kinds of media, with one offsite.
- slug: recovery-types
  name: "Cold, warm and hot recovery"
  search: [how fast can we be back, standby data center, restore after a disaster, warm standby, hot standby, DR site]
  section: recovery
  labs: [recovery]
  needs: [rto-rpo, redundancy]
  definition: >-
    How much of a disaster recovery site stands ready: only backups (cold), replicated data and a few servers (warm), or a complete second
    system (hot). A shorter RTO costs more.
- slug: rto-rpo
  name: "Disaster recovery: RPO and RTO"
  terms: [RTO, RPO, disaster recovery, point-in-time recovery]
  search: [RTO, RPO, how much data can we lose, how long may it be down, disaster recovery plan, DR drill, point-in-time recovery, PITR, WAL archiving]
  section: rto
  labs: [recovery, postgresql]
  needs: [backup-types, failover]
  definition: >-
    The recovery point objective (RPO) limits how much recent data a disaster may destroy, and the recovery time objective (RTO) limits the
    downtime. Only a timed drill shows whether a disaster recovery plan meets them.
- slug: geo-redundancy
  name: "Geo-redundancy"
  search: [data center burns down, earthquake, fire, whole region is down, second location, quorum placement, witness, data residency]
  section: geo
  labs: [geo]
  needs: [redundancy, majority, latency-distance]
  definition: >-
    Replicas in locations so far apart that one fire, flood or cut cable cannot reach them all. A majority quorum needs at least three sites
    to survive the loss of any one.
