eviction:
  at_us: 17500000
  opening:
    at_us: 2700000
    question: "Which eviction policy keeps the popular products in a full cache?"
ttl:
  at_us: 20000000
  opening:
    at_us: 2600000
    question: "What does a full cache evict under volatile-lru?"
