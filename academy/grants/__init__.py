"""Exceptions for one student: a later date, more time, more attempts or an excuse."""
