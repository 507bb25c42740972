lesson: "8.8"
position: 2
difficulty: easy
minutes: 25
