lesson: "8.3"
position: 9
difficulty: medium
minutes: 30
