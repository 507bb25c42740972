slug: video
title: The video site
story: >-
  People on three continents watch short clips, segment by segment. A large response needs several
  round trips, so distance counts several times. An upload is acknowledged when it is stored. It
  must also be transcoded, which is slow and may run as a background job. Once a month a premiere
  brings three times as many people for a day, and sometimes the object store is slow.
not_judged: >-
  Nothing checks whether a redelivered job transcodes a clip twice. No machine or region fails, and
  every clip has one quality.
sample: 2
users:
  - {region: washington, peak_per_s: 16, utc_offset: -5}
  - {region: frankfurt, peak_per_s: 12, utc_offset: 1}
  - {region: tokyo, peak_per_s: 12, utc_offset: 9}
requests:
  - name: watch
    share: 16
    file: true
    keys: 1500
    stale_s: 3600
    public: true
    answer_bytes: 250000
  - {name: browse, share: 3, work_ms: 30, data_ms: 15}
  - name: upload
    writes: true
    work_ms: 20
    file: true
    data_ms: 15
    job_ms: 900
    later_s: 10
    later_only: [job]
    stored_bytes: 2000000
keep_days: 30
objectives: {p99_ms: 600, availability_percent: 99}
budget_dollars: 3600
days:
  - name: premiere
    title: A premiere
    seconds: 24
    incidents: [{what: spike, times: 3}]
  - name: slow-store
    title: The object store is slow
    p99_ms: 1000
    incidents: [{what: slow, of: objects, times: 4}]
