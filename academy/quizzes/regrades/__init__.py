"""Corrections to the marking of a question: their dry runs, their rules, and undo.

`rules` computes a mark. Other code changes regrades only through `requests`.
"""
