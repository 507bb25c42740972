lesson: "8.3"
position: 6
difficulty: hard
minutes: 45
replaced_figures: [lost-update, interleaving, write-skew, two-phase-commit, saga]
first_figures: [schedule, rota, coordinator, compensations]
