title: The bank
summary: Some customers get no answer, although no service has logged an error.
names: [cards, payments, statements]
service:
  request: {name: $x, work_ms: 20, data_ms: 15}
  boxes:
    - {id: $x, part: service, settings: {machines: 2, size: small}}
    - {id: $x-db, part: database}
  wires:
    - {source: gateway, target: $x, settings: {carries: $x, timeout_ms: 1000, checks: false}}
    - {source: $x, target: $x-db}
trigger: {text: The hosting company began work on a host of $a., what: crash, of: $a, one_machine: true}
lookalikes:
  - {text: The hosting company began work on a host of $b., what: slow, of: $b, one_machine: true}
  - {text: The hosting company began work on a host of $c., what: slow, of: $c, one_machine: true}
decoys:
  - {text: A new version of $a was deployed., what: slow, of: $a, reversible: true}
  - {text: A new version of $b was deployed., what: slow, of: $b, reversible: true}
  - {text: A new version of $c was deployed., what: slow, of: $c, reversible: true}
amplifier: {of: gateway-to-$a, name: checks, value: true}
fix: [{of: gateway-to-$a, name: checks, value: true}]
hints: [A machine that is down writes no logs. Look at what its callers saw.]
debrief:
  text: >-
    One of the two machines of $a went down. The other could have served everybody, but without
    health checks the gateway kept sending half of the requests to the dead one.
  lesson: 8.6/page/health
  report: Amazon EC2 in Tokyo, August 2019, where overheated hosts shut down
  url: https://aws.amazon.com/message/56489/
