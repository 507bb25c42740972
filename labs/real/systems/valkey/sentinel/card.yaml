lesson: "8.3"
position: 2
difficulty: medium
minutes: 20
