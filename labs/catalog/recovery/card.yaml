lesson: "8.6"
position: 2
difficulty: easy
minutes: 25
replaced_figures: [sites]
