lesson: "8.9"
position: 3
difficulty: easy
minutes: 15
