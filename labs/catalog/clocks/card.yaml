lesson: "8.3"
position: 3
difficulty: hard
minutes: 30
group: agreement
replaced_figures: [happened-before]
