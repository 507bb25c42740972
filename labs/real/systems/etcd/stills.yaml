pre-vote: {at_us: 10000000}
quorum: {at_us: 18000000}
stale-read: {at_us: 18000000}
