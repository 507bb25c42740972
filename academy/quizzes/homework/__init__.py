"""Homework is practice with a due date.

Students work where everybody practises, so nothing is hidden for it and no attempt is begun. Each
kind of task lists a student's `results`, and `copies` puts the best into an attempt of the class.
From there, marks, regrades, the LMS and deletion work as they do for an exam. `jobs` does that
whenever a result, the homework or its students change, and `help` halves what follows a solution.
"""
