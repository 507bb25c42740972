"""The question bank, in which each question exists once, and the quizzes that refer to it.

`question_store` stores and loads versions, `selection` chooses questions, and `dealing` chooses a
student's variant. Attempts and marks are in `academy.quizzes`.
"""
