lesson: "8.10"
difficulty: easy
minutes: 15
