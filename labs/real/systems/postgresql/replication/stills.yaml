failover: {at_us: 11000000}
lag: {at_us: 8500000}
recovery: {at_us: 6000000}
two-primaries: {at_us: 10000000}
