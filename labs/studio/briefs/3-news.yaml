slug: news
title: The news site
story: >-
  A newspaper in London has readers on two continents. Articles are the same for everybody, but each
  search is different, so no cache can answer it. For about ten hours a month, big news brings three
  times as many readers. Attackers also flood the site from a few IP addresses for about forty hours
  a month. You pay for their requests too.
not_judged: >-
  No article is ever corrected, so caches need no invalidation. No machine fails, and the attackers
  use few addresses.
sample: 5
users:
  - {region: london, peak_per_s: 20}
  - {region: toronto, peak_per_s: 10, utc_offset: -5}
requests:
  - name: article
    share: 3
    work_ms: 80
    data_ms: 70
    keys: 100
    stale_s: 120
    public: true
    answer_bytes: 14000
  - {name: search, work_ms: 60, data_ms: 25}
objectives: {p99_ms: 700, availability_percent: 99}
budget_dollars: 1100
days:
  - name: big-news
    title: Big news
    seconds: 10
    incidents: [{what: spike, times: 3}]
  - name: flood
    title: A flood
    seconds: 8
    hours_per_month: 40
    incidents: [{what: flood, times: 15}]
