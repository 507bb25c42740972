title: A short term
summary: One lesson, a lab, an exercise and a night on call.
steps:
  - page: 9.5/load
  - lab: balancing
  - page: 9.5/replicas
  - exercise: echo
  - page: 9.5/check
  - incident: first-night
