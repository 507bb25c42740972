# The midterm of a sample class. The key of `quorum` is wrong on purpose: the right choice is b.
questions:
  timeout: |
    :type: single
    :points: 2
    :why: A lost request, a slow server and a lost reply look the same to the client.
    A client sends a payment, and its request times out. What does the client know?

    - [ ] {a} The payment was not made.
    - [x] {b} The payment may or may not have been made.
    - [ ] {c} The server has crashed.
    - [ ] {d} The payment was made, but late.
  trips: |
    :type: numeric
    :points: 2
    :unit: ms
    :why: Each of the six calls waits for the one before it.
    A page makes six calls, one after another. Each takes 40 ms. How long do they take in all?

    - [x] 240
  stale: |
    :type: single
    :points: 2
    :why: The entry may have been cached just before the change.
    A cache keeps each price for 60 seconds. After a price changes, for how long can customers see the old one?

    - [ ] {a} They never see it.
    - [ ] {b} For exactly 30 seconds.
    - [x] {c} For up to 60 seconds.
    - [ ] {d} Until the cache restarts.
  quorum: |
    :type: single
    :points: 2
    :why: A write needs more than half of the servers.
    A cluster of five servers accepts a write once a majority has stored it. At most how many servers can fail without stopping writes?

    - [ ] {a} One server
    - [ ] {b} Two servers
    - [x] {c} Three servers
    - [ ] {d} Four servers
  race: |
    :type: numeric
    :points: 2
    :why: All three write 11, so two updates are lost.
    A counter is 10. Three servers all read it, and then each writes what it read plus one. What is the counter afterwards?

    - [x] 11
  health: |
    :type: single
    :points: 2
    :why: Only a check that does real work notices a process that runs but cannot serve.
    A server's process runs, but it has lost its connection to the database. Which health check notices?

    - [x] {a} Requesting a page that reads a row.
    - [ ] {b} Pinging the machine.
    - [ ] {c} Opening a connection to its port.
    - [ ] {d} Looking for its process.
  lag: |
    :type: single
    :points: 2
    :why: An asynchronous replica applies a write some time after it was confirmed.
    A user saves a new address, reloads the page, and sees the old one. A second later the new one appears. What is the likely cause?

    - [ ] {a} The write was lost.
    - [ ] {b} Two transactions deadlocked.
    - [ ] {c} The primary's disk is full.
    - [x] {d} The read went to a replica that lags.
  partition: |
    :type: single
    :points: 2
    :why: Neither side can learn what the other has sold.
    The link between two replicas fails, and both keep selling tickets. What does the shop risk?

    - [ ] {a} Refusing every customer.
    - [x] {b} Selling one seat twice.
    - [ ] {c} Losing the sales from before the failure.
    - [ ] {d} Nothing, because each replica has all the data.
  essay: |
    :type: essay
    :points: 4
    :words: 120
    A shop confirms each order as soon as its primary database has stored it, and copies it to a replica afterwards. Explain how a confirmed order can be lost, and propose a remedy with its cost.

    - [2] {cause} Explains the loss | The primary fails before the copy, and the replica takes over.
    - [1] {remedy} Proposes a remedy | The shop confirms only once a replica has the order.
    - [1] {cost} Names its cost | Orders are slower, or stop while the replica is down.

# From the weakest answer to the best.
essays:
  - text: The database can crash, and then the order is gone. The shop should make a backup every night.
    scores: {cause: 1, remedy: 0, cost: 0}
    comment: What does the replica have at that moment? A nightly backup would lack the order too.
  - text: >-
      If the primary crashes before it has copied the order, the replica takes over without it.
      With more replicas this cannot happen.
    scores: {cause: 2, remedy: 0, cost: 0}
    comment: More replicas help only if the shop waits for them.
  - text: >-
      The replica is always a little behind. When it replaces a failed primary, the newest orders
      are missing. The shop should wait for the replica before it confirms.
    scores: {cause: 2, remedy: 1, cost: 0}
    comment: Right. What does the waiting cost?
  - text: >-
      The primary confirms an order and fails before sending it on, so the promoted replica has never
      heard of it. Synchronous replication closes that gap, but every order takes one more round
      trip, and no order succeeds while the replica is unreachable.
    scores: {cause: 2, remedy: 1, cost: 1}
    comment: Complete and clear.
