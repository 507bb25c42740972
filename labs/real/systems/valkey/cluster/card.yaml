lesson: "8.3"
position: 5
difficulty: medium
minutes: 20
