lesson: "8.3"
position: 7
difficulty: medium
minutes: 25
