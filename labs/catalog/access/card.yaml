lesson: "8.8"
position: 1
difficulty: medium
minutes: 70
replaced_figures: [orders, lateral, layers, xss, csrf, ssrf, webhooks, restart]
first_figures: [permissions, intruder]
