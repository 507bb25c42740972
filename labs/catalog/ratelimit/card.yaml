lesson: "8.8"
position: 4
difficulty: easy
minutes: 30
