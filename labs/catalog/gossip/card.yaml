lesson: "8.2"
position: 3
difficulty: medium
minutes: 35
replaced_figures: [membership, tagged-set, rumour, anti-entropy]
first_figures: [sold-out, slow-or-dead, phones]
