hot-key:
  at_us: 8300000
  opening:
    at_us: 8100000
    question: "One key gets most of the reads. How can you relieve its server?"
lost-shard:
  at_us: 21000000
  opening:
    at_us: 8100000
    question: "Which requests fail when a shard loses its servers?"
reshard:
  at_us: 9300000
  opening:
    at_us: 4200000
    question: "Can a slot move to another shard without a failed request?"
