lesson: "8.3"
position: 1
difficulty: medium
minutes: 40
replaced_figures: [two-leaders]
