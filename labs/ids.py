"""Keys that stand side by side in signatures, so that mypy notices when two are swapped.

A model declares them for its foreign keys, as in `user_id: UserId`.
"""

from typing import NewType

UserId = NewType("UserId", int)
ClassId = NewType("ClassId", int)
QuizId = NewType("QuizId", int)
