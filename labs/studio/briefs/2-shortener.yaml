slug: shortener
title: The link shortener
story: >-
  People make short links, and many more people follow them. A link never changes, but every click
  must reach your service, because customers pay for the count. When a link goes viral, traffic
  spikes to about five times the usual peak, which happens for about ten hours a month. An instance
  of the service can crash at any time.
not_judged: >-
  Nothing checks that short links are unique, or that a retry counts a click only once. The database
  never fails.
sample: 25
users:
  - {region: washington, peak_per_s: 40}
requests:
  - name: follow
    share: 19
    work_ms: 8
    data_ms: 30
    keys: 400
    stale_s: 3600
    must_reach_service: true
    answer_bytes: 500
  - {name: shorten, writes: true, work_ms: 10, data_ms: 30, answer_bytes: 500, stored_bytes: 500}
keep_days: 1825
objectives: {p99_ms: 300, availability_percent: 99}
budget_dollars: 700
days:
  - name: famous
    title: A link becomes famous
    seconds: 10
    incidents: [{what: spike, times: 5}]
  - name: crash
    title: A machine stops
    p99_ms: 1500
    incidents: [{what: crash, of: service}]
