lesson: "8.3"
position: 10
difficulty: easy
minutes: 25
