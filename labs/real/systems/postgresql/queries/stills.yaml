index-kinds:
  at_us: 9000000
  opening:
    at_us: 3000000
    question: "Which kinds of index find a word, and an email address?"
indexes:
  at_us: 9000000
  opening:
    at_us: 3000000
    question: "Which index finds one customer's latest orders?"
    hides: [rows, buffers, problems]
joins:
  at_us: 9000000
  opening:
    at_us: 3000000
    question: "This page sends 21 queries for 20 reviews. How few would do?"
materialised-view:
  at_us: 9000000
  opening:
    at_us: 3000000
    question: "This page adds up all orders for every visitor. What does it cost to store the result?"
pagination:
  at_us: 6000000
  opening:
    at_us: 3000000
    question: "How do you reach a page deep in a list without reading the rest?"
    hides: [rows, buffers, problems]
