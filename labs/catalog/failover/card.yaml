lesson: "8.6"
position: 1
difficulty: easy
minutes: 25
replaced_figures: [failover, fencing, health-checks]
first_figures: [drills]
