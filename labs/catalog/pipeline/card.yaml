lesson: "8.4"
position: 1
difficulty: medium
minutes: 50
replaced_figures: [backpressure]
