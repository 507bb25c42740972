lesson: "8.3"
difficulty: easy
minutes: 20
