lesson: "8.3"
position: 6
difficulty: hard
minutes: 45
group: data
