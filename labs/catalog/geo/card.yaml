lesson: "8.2"
position: 2
difficulty: medium
minutes: 30
replaced_figures: [locality, quorum]
