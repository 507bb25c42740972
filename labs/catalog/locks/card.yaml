lesson: "8.2"
position: 1
difficulty: medium
minutes: 40
replaced_figures: [majority, lease, fencing, deadlock]
