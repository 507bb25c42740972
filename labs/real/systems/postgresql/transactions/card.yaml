lesson: "8.3"
position: 8
difficulty: medium
minutes: 20
