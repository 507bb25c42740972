"""Exams that an instructor draws from the question bank.

`scope` says what an exam is about, `balance` chooses its questions, `drafts` reads it and `editing`
changes it. `setting` turns it into an ordinary quiz of the class, `papers` deals it for a preview
or for print, and `sheets` lays out the result. `invigilation` runs the exam day, and `needs` lists
what waits for an instructor.
"""
