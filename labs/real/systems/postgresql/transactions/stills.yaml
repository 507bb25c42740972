deadlock: {at_us: 8000000}
lost-update: {at_us: 22000000}
write-skew: {at_us: 22000000}
