boxes:
  - {id: people, part: people}
  - {id: cdn, part: cdn, x: 240}
  - {id: shop, part: service, x: 480, settings: {size: medium}}
  - {id: database, part: database, x: 720, settings: {size: medium}}
wires:
  - {id: w1, source: people, target: cdn}
  - {id: w2, source: cdn, target: shop}
  - {id: w3, source: shop, target: database}
