"""How a layer calls one above it, which it may not import.

The lower layer declares a function with `@Hook`, and `academy.hooks` names the one that does the
work. mypy checks that function and every call against the declaration.
"""

from collections.abc import Callable


class Hook[**P, R]:
    def __init__(self, declaration: Callable[P, R]) -> None:
        self.find: Callable[[], Callable[P, R]] = lambda: declaration

    def fill(self, find: Callable[[], Callable[P, R]]) -> None:
        """`find` returns the function, so that its module is not imported before the first call."""
        self.find = find

    def __call__(self, *args: P.args, **kwargs: P.kwargs) -> R:
        return self.find()(*args, **kwargs)


@Hook
def explain_full_disk(error: BaseException | None) -> str:
    """The message for the user, or "" if the error has another cause."""
    raise NotImplementedError
