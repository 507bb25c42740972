lesson: "8.3"
position: 1
difficulty: medium
minutes: 40
group: agreement
replaced_figures: [two-leaders]
