lesson: "8.1"
position: 2
difficulty: easy
minutes: 35
replaced_figures: [versions]
