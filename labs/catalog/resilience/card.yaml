lesson: "8.6"
position: 3
difficulty: medium
minutes: 40
