"""Exams in a room: who may begin, which device writes, and what else the account may open."""
