failover:
  at_us: 11000000
  opening:
    at_us: 6200000
    question: "The standby is behind when the primary dies. Which orders survive?"
lag:
  at_us: 8500000
  opening:
    at_us: 8100000
    question: "What does it cost to keep a distant standby up to date?"
recovery:
  at_us: 6000000
  opening:
    at_us: 4400000
    question: "How do you get a dropped table back?"
two-primaries:
  at_us: 10000000
  opening:
    at_us: 3400000
    question: "Can two primaries sell the same teapot twice?"
