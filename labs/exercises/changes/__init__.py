"""“Which change caused this failure?”, a question about a program that passes its exercise.

`guest` proposes changes of one line, `search` turns four of them into a question, and `pools` keeps
the questions about our own programs.
"""
