lesson: "8.3"
position: 3
difficulty: hard
minutes: 30
replaced_figures: [happened-before]
