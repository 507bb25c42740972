"""A class of simulated students in the middle of its term, in which an instructor can try anything.

It is an ordinary class with `is_sample` set. Whatever reaches beyond one class must leave samples
out, as enrolment, mail and the bank's statistics do.
"""
