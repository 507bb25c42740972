pre-vote:
  at_us: 10000000
  opening:
    at_us: 9000000
    question: "What happens to the cluster when a member that was cut off comes back?"
quorum:
  at_us: 18000000
  opening:
    at_us: 10800000
    question: "When does a lock disappear if its cluster loses the quorum?"
stale-read:
  at_us: 18000000
  opening:
    at_us: 5500000
    question: "Can a member of etcd answer with a price that is out of date?"
