"""Imports Moodle's calculated questions and Canvas's formula questions as questions with variables.

`formulas` translates their formulas, `calculation` builds the question, and `moodle` and `canvas`
know each system's language and file.
"""
