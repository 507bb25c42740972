lesson: "8.8"
position: 3
difficulty: medium
minutes: 25
replaced_figures: [mutual]
