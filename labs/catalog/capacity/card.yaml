lesson: "8.9"
position: 1
difficulty: medium
minutes: 35
