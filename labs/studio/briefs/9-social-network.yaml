slug: social-network
title: The social network
story: >-
  People in Johannesburg and London read their feeds far more often than they post. A feed is
  private and slow to assemble, but it may be ten seconds old. Photos and a star's latest post are
  the same for everybody. A new post is stored at once, and a background job then fans it out to the
  followers' feeds. Friends must see it within three seconds. A star has so many followers that this
  job is twenty times larger, and it may take a minute. During a cup final, four times as many people
  come.
not_judged: >-
  Fan-out is a job of a fixed size, so you cannot choose fan-out on read for the stars. Nothing
  checks whether a post reaches a feed twice, and no machine fails.
sample: 2
users:
  - {region: johannesburg, peak_per_s: 25, utc_offset: 2}
  - {region: london, peak_per_s: 25}
requests:
  - {name: feed, share: 45, work_ms: 20, data_ms: 80, keys: 300, stale_s: 10, answer_bytes: 4000}
  - name: photo
    share: 15
    file: true
    keys: 300
    stale_s: 3600
    public: true
    answer_bytes: 60000
  - {name: star-latest, share: 14, work_ms: 10, data_ms: 40, keys: 1, stale_s: 2, public: true}
  - name: post
    share: 5
    writes: true
    work_ms: 10
    data_ms: 10
    job_ms: 100
    later_s: 3
    later_only: [job]
    answer_bytes: 200
    stored_bytes: 500
  - name: star-post
    writes: true
    work_ms: 10
    data_ms: 10
    job_ms: 2000
    later_s: 60
    later_only: [job]
    answer_bytes: 200
    stored_bytes: 500
objectives: {p99_ms: 500, availability_percent: 99}
budget_dollars: 760
days:
  - name: final
    title: The cup final
    seconds: 12
    incidents: [{what: spike, times: 4}]
