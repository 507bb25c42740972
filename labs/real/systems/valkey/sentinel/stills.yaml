failover: {at_us: 11500000}
lost-writes: {at_us: 14000000}
wait: {at_us: 14500000}
