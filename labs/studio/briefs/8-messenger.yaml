slug: messenger
title: The messenger in four regions
story: >-
  People on four continents send and read messages, and nobody wants to wait for the other side of
  the world. A message may be stored and delivered up to 20 seconds after the phone says "sent", but
  it must arrive. At New Year three times as many people come. A whole region can be down for a
  while, and its users must fail over to another one within four seconds.
not_judged: >-
  Nothing checks the order of messages, or whether one is delivered twice. Regions fail, but are
  never cut off from each other, so failover needs no majority here. A real messenger needs message
  ids and a majority.
scale: 5
sample: 25
users:
  - {region: washington, peak_per_s: 48, utc_offset: -5}
  - {region: frankfurt, peak_per_s: 48, utc_offset: 1}
  - {region: tokyo, peak_per_s: 48, utc_offset: 9}
  - {region: sao-paulo, peak_per_s: 48, utc_offset: -3}
requests:
  - {name: read, share: 2, work_ms: 10, data_ms: 10, keys: 10000, stale_s: 2, answer_bytes: 1000}
  - name: send
    writes: true
    work_ms: 10
    data_ms: 3
    job_ms: 30
    later_s: 20
    answer_bytes: 200
    stored_bytes: 300
keep_days: 90
objectives: {p99_ms: 120, availability_percent: 99, no_lost_writes: true}
budget_dollars: 28000
days:
  - name: new-year
    title: New Year
    seconds: 8
    hours_per_month: 1
    incidents: [{what: spike, times: 3}]
  - name: dead-region
    title: A region is lost
    seconds: 16
    p99_ms: 4000
    availability_percent: 85
    recovery_s: 4
    incidents: [{what: dead-region}]
