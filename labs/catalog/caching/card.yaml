lesson: "8.9"
position: 2
difficulty: medium
minutes: 35
replaced_figures: [stale, eviction, stampede, metastable, write-back]
