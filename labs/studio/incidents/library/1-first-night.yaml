title: Your first night
summary: Three teams have shipped tonight, and now some requests fail. Hints show you the way.
rules: 2
names: [checkout, search, profile]
service:
  request: {name: $x, work_ms: 20, data_ms: 15}
  boxes:
    - {id: $x, part: service, settings: {machines: 2, size: small}}
    - {id: $x-db, part: database}
  wires:
    - {source: gateway, target: $x, settings: {carries: $x, rule: least-connections}}
    - {source: $x, target: $x-db}
trigger: {text: A new version of $a was deployed to one machine., what: fail, of: $a, amount: 100,
          one_machine: true, reversible: true,
     log: "deployment finished, now running the new version"}
lookalikes:
  - {text: A new version of $b was deployed to one machine., what: slow, of: $b, one_machine: true, reversible: true,
     log: "deployment finished, now running the new version"}
  - {text: A new version of $c was deployed to one machine., what: slow, of: $c, one_machine: true, reversible: true,
     log: "deployment finished, now running the new version"}
decoys:
  - {text: A backup of $a-db began., what: slow, of: $a-db, minutes: 3, log: backup started}
  - {text: A backup of $b-db began., what: slow, of: $b-db, minutes: 3, log: backup started}
  - {text: An index of $c-db was rebuilt., what: slow, of: $c-db, minutes: 2, log: rebuilding an index}
amplifier: {of: gateway-to-$a, name: eject_failures, value: 1}
fix: [{of: gateway-to-$a, name: attempts, value: 2}]
causes:
  - text: The gateway kept calling a machine that only returned errors.
    setting: {of: gateway-to-$a, name: eject_failures, value: 1}
  - text: The gateway waited too long for answers from the failing service.
    setting: {of: gateway-to-$a, name: timeout_ms, value: 500}
  - text: The failing service's database served its oldest requests first.
    setting: {of: $a-db, name: order, value: newest-first}
  - text: The gateway let each user send too many requests.
    setting: {of: gateway, name: requests, value: 2}
fixes:
  - text: Let the gateway retry a failed call on another machine.
    setting: {of: gateway-to-$a, name: attempts, value: 2}
  - text: Let the failing service retry the calls to its database.
    setting: {of: $a-to-$a-db, name: attempts, value: 2}
  - text: Shorten the gateway's timeout for the failing service.
    setting: {of: gateway-to-$a, name: timeout_ms, value: 500}
  - text: Give the failing service a database with twice the cores.
    setting: {of: $a-db, name: size, value: medium}
hints:
  - Choose the gateway on the map, and see which of its calls fail. Follow those calls to the last component that has errors.
  - Compare that component's machines, and read its logs. Do all of them fail, or only one? What happened there just before?
  - Roll back the change that fits the place and the time. Then open the gateway's configuration, and ask why it kept calling a machine that only returned errors.
debrief:
  text: >-
    The new version of $a failed every request but still passed its health checks, so the gateway
    kept sending it half of the requests. Ejecting a failing
    machine, or retrying on another, keeps a bad canary harmless.
  evidence:
    trigger: Only the machine $a.1 had errors, and its log shows a deployment just before the first one.
    amplifier: The gateway kept sending half of its calls for $a to $a.1, although the other machine had no errors and little load.
    fix: The gateway has to use the healthy machine, either by ejecting the failing one or with a second attempt.
  lesson: 8.6/page/on-call
  report: Cloudflare, July 2019, where a bad change reached all machines at once
  url: https://blog.cloudflare.com/details-of-the-cloudflare-outage-on-july-2-2019/
