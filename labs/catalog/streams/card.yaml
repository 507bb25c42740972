lesson: "8.4"
position: 2
difficulty: hard
minutes: 30
replaced_figures: [replay, snapshots, watermark]
first_figures: [wrong-balance]
