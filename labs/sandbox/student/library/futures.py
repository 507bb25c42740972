"""What `await` waits for. There is no asyncio: virtual time needs no selector and no threads."""

from labs.sandbox.student.library.messages import Error

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Generator
    from typing import Any

    Soon = Callable[[Callable[[], object]], None]


class Future:
    """A value or an Error that comes later. Any number of tasks may wait for it."""

    def __init__(self, soon: Soon) -> None:
        self.soon = soon
        self.done = False
        self._value: Any = None
        self.error: Error | None = None
        self.waiting: list[Callable[[], object]] = []
        self.on_await: Callable[[], object] = lambda: None

    @property
    def value(self) -> Any:
        """Many replies have a field of this name, and None in its place would hide the mistake."""
        if not self.done:
            raise AttributeError("'Future' object has no value yet")
        return self._value

    def settle(self, value: Any = None, error: Error | None = None) -> None:
        """Only the first outcome counts."""
        if not self.done:
            self.done, self._value, self.error = True, value, error
            for callback in self.waiting:
                self.soon(callback)

    def then(self, callback: Callable[[], object]) -> None:
        (self.soon if self.done else self.waiting.append)(callback)

    def __await__(self) -> Generator[Future, None, Any]:
        self.on_await()
        if not self.done:
            yield self
        if self.error is not None:
            raise self.error
        return self.value


class Task(Future):
    """A coroutine under way. An Error that no other task waits for ends the node."""

    def __init__(self, soon: Soon, coroutine: Coroutine[Any, Any, Any]) -> None:
        super().__init__(soon)
        self.coroutine = coroutine
        soon(self._advance)

    def _advance(self) -> None:
        try:
            awaited = self.coroutine.send(None)
            while not isinstance(awaited, Future):
                awaited = self.coroutine.throw(
                    TypeError("Await only node.call, node.quorum, node.sleep and node.spawn.")
                )
        except StopIteration as stop:
            self.settle(stop.value)
        except Error as error:
            if not self.waiting:
                raise
            self.settle(error=error)
        else:
            awaited.then(self._advance)


class Quorum(Future):
    """The values of the first `count` futures that succeed."""

    def __init__(self, soon: Soon, futures: list[Future], count: int) -> None:
        super().__init__(soon)
        self.futures, self.count = futures, count
        for future in futures:
            future.on_await()
            future.then(self._count)
        self._count()

    def _count(self) -> None:
        possible = [future for future in self.futures if future.error is None]
        values = [future.value for future in possible if future.done]
        if len(values) >= self.count:
            self.settle(values[: self.count])
        elif len(possible) < self.count:
            # Indefinite, since some of the calls may have had an effect.
            self.settle(error=Error(Error.TIMEOUT, f"fewer than {self.count} calls succeeded"))
