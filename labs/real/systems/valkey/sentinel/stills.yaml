failover:
  at_us: 11500000
  opening:
    at_us: 8100000
    question: "The primary has died. For how long can the client not write?"
lost-writes:
  at_us: 14000000
  opening:
    at_us: 5100000
    question: "What becomes of the orders that a primary takes while it is cut off?"
wait:
  at_us: 14500000
  opening:
    at_us: 10100000
    question: "Does WAIT tell the client which of its writes may be lost?"
