lesson: "8.5"
position: 1
difficulty: hard
minutes: 60
first_figures: [islands, timer-race, held-messages, stale-log]
replaced_figures: [election, commit, partition, split-vote, pre-vote, check-quorum, majority]
