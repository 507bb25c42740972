title: The messenger
summary: After a night of routine upgrades, many requests time out, yet every machine is up.
names: [channels, contacts, history]
service:
  request: {name: $x, work_ms: 20, data_ms: 280, keys: 250, stale_s: 3600}
  boxes:
    - {id: $x, part: service, settings: {machines: 2, size: small}}
    - {id: $x-cache, part: cache, settings: {size: small, ttl_s: 3600}}
    - {id: $x-db, part: database, settings: {size: small, drops_late: false}}
  wires:
    - {source: gateway, target: $x, settings: {carries: $x}}
    - {source: $x, target: $x-cache}
    - {source: $x-cache, target: $x-db, settings: {timeout_ms: 600, attempts: 2}}
trigger: {text: An agent was upgraded on $a-cache., what: crash, of: $a-cache, minutes: 1}
lookalikes:
  - {text: An agent was upgraded on $b-cache., what: slow, of: $b-cache, amount: 10, minutes: 1}
  - {text: An agent was upgraded on $c-cache., what: slow, of: $c-cache, amount: 10, minutes: 1}
decoys:
  - {text: An agent was upgraded on $a-db., what: slow, of: $a-db, minutes: 1}
  - {text: An agent was upgraded on $b-db., what: slow, of: $b-db, minutes: 1}
  - {text: A new version of $a was deployed., what: slow, of: $a, reversible: true}
  - {text: A new version of $c was deployed., what: slow, of: $c, reversible: true}
amplifier: {of: $a-db, name: order, value: newest-first}
fix: [{of: $a-db, name: order, value: newest-first}]
debrief:
  text: >-
    The upgrade restarted $a-cache, which came back empty. Its misses overloaded $a-db, which then
    served its oldest requests first. No answer arrived in time to fill the cache, so the overload
    sustained itself. A database that skips expired requests still works on those that are about to
    expire, while one that serves the newest first gets some answers through.
  lesson: 8.9/page/stampede
  report: Slack, February 2022, where an upgrade emptied caches
  url: https://slack.engineering/slacks-incident-on-2-22-22/
