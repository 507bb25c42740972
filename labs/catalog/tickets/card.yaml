lesson: "8.0"
difficulty: easy
minutes: 10
