boxes:
  - {id: people, part: people, settings: {idempotency_key: per-operation}}
  - {id: cdn, part: cdn, x: 240}
  - {id: limiter, part: gateway, x: 480, region: frankfurt, settings: {requests: 2}}
  - {id: shop, part: service, x: 720, region: frankfurt, settings: {size: medium}}
  - {id: database, part: database, x: 960, region: frankfurt, zones: [a, b, c],
     settings: {replicas: 2, failover: majority}}
  - {id: queue, part: queue, x: 960, y: 140, region: frankfurt, settings: {at_once: 5}}
  - {id: cashier, part: workers, x: 1200, y: 140, region: frankfurt}
  - {id: payment, part: provider, x: 1440, y: 140, region: frankfurt,
     settings: {provider: payment}}
wires:
  - {id: w1, source: people, target: cdn}
  - {id: w2, source: cdn, target: limiter}
  - {id: w3, source: limiter, target: shop}
  - {id: w4, source: shop, target: database}
  - {id: w5, source: shop, target: queue}
  - {id: w6, source: queue, target: cashier}
  - {id: w7, source: cashier, target: payment}
