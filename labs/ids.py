"""Keys that stand side by side in signatures, so that mypy notices when two are swapped.

Django's foreign keys are plain integers to mypy, so a caller says which one it passes, as in
`UserId(attempt.user_id)`.
"""

from typing import NewType

UserId = NewType("UserId", int)
ClassId = NewType("ClassId", int)
QuizId = NewType("QuizId", int)
