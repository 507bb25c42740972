lesson: "8.5"
position: 2
difficulty: medium
minutes: 20
