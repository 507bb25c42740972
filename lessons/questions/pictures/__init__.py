"""Lays out the tables of a prediction as the pictures that `labs.engine.diagrams` declares.

`drawing` is the entry point. Each kind has a function that computes its geometry, and a template in
`quizzes/pictures/`. Attempts store their diagrams, so a kind must keep reading its old fields.
"""
