"""Exam day: the hold on the accounts of those who write in a room, and Live for the staff."""
