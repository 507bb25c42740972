lesson: "8.3"
position: 4
difficulty: medium
minutes: 35
first_figures: [fame, boundary, growth, handover]
replaced_figures: [regions, split, hot-key, tenth, ring]
