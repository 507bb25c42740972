lesson: "8.1"
position: 1
difficulty: easy
minutes: 25
replaced_figures: [one-server, lazy-loading, single-point]
