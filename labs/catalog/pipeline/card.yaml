lesson: "8.4"
position: 1
difficulty: medium
minutes: 50
group: events
replaced_figures: [backpressure]
