hot-key: {at_us: 8300000}
lost-shard: {at_us: 21000000}
reshard: {at_us: 9300000}
