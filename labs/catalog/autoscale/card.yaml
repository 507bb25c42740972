lesson: "8.7"
position: 2
difficulty: medium
minutes: 30
replaced_figures: [rollout]
