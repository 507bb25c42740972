eviction: {at_us: 17500000}
ttl: {at_us: 20000000}
