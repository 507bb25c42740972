lesson: "8.7"
position: 1
difficulty: easy
minutes: 30
