boxes:
  - {id: people, part: people}
  - {id: balancer, part: balancer, x: 240, region: frankfurt}
  - {id: bank, part: service, x: 480, region: frankfurt, zones: [a, b], settings: {machines: 2}}
  - {id: ledger, part: database, x: 720, region: frankfurt, zones: [a, b],
     settings: {shards: 2, replicas: 1, synchronous: true, size: large}}
wires:
  - {id: w1, source: people, target: balancer}
  - {id: w2, source: balancer, target: bank, settings: {timeout_ms: 700, attempts: 4}}
  - {id: w3, source: bank, target: ledger, settings: {timeout_ms: 500, attempts: 2}}
