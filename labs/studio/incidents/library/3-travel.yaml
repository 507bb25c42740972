title: The travel site
summary: Searches for trips time out, while every processor is almost idle.
names: [flights, hotels, trains]
service:
  request: {name: $x, work_ms: 20, providers: [$x-ads]}
  boxes:
    - {id: $x, part: service, settings: {machines: 1, size: small}}
    - {id: $x-ads, part: provider, settings: {provider: $x-ads}}
  providers: [{name: $x-ads, work_ms: 150, at_once: 300, optional: true}]
  wires:
    - {source: gateway, target: $x, settings: {carries: $x}}
    - {source: $x, target: $x-ads, settings: {timeout_ms: 8000, fallback: true, passes_deadline: false}}
trigger: {text: The provider $a-ads announced maintenance., what: slow, of: $a-ads, amount: 40}
lookalikes:
  - {text: The provider $b-ads announced maintenance., what: slow, of: $b-ads}
  - {text: The provider $c-ads announced maintenance., what: slow, of: $c-ads}
decoys:
  - {text: A new version of $a was deployed., what: slow, of: $a, reversible: true}
  - {text: A new version of $b was deployed., what: slow, of: $b, reversible: true}
  - {text: A new version of $c was deployed., what: slow, of: $c, reversible: true}
amplifier: {of: $a-to-$a-ads, name: timeout_ms, value: 500}
fix: [{of: $a-to-$a-ads, name: timeout_ms, value: 500}]
debrief:
  text: >-
    The optional provider $a-ads became slow. There was a fallback, but $a waited eight seconds
    before using it. Waiting requests held all of its threads while its processors were almost idle.
  lesson: 8.6/page/timeouts
  report: Slack, January 2021, where threads waited for a slow network
  url: https://slack.engineering/slacks-outage-on-january-4th-2021/
