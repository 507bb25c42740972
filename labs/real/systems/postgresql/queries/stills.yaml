index-kinds: {at_us: 9000000}
indexes: {at_us: 9000000}
joins: {at_us: 9000000}
materialised-view: {at_us: 9000000}
pagination: {at_us: 6000000}
