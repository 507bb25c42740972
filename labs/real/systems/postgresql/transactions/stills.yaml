deadlock:
  at_us: 8000000
  opening:
    at_us: 6000000
    question: "Ana and Ben pay each other at the same time. Who has to wait for whom?"
lost-update:
  at_us: 22000000
  opening:
    at_us: 7500000
    question: "Ana and Ben each sell one of 7 calendars. Can one of the sales get lost?"
write-skew:
  at_us: 22000000
  opening:
    at_us: 7500000
    question: "Two vets sign off at the same time. Will one of them stay on call?"
