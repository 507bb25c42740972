"""What a test tells the workers of `tests/worker_app.py`. It is kept in files, because some tests
empty Redis or cut the connections to the database.
"""

import json
from dataclasses import astuple, dataclass
from pathlib import Path
from random import Random

from tests import clock

FOLDER_VARIABLE = "ACADEMY_TEST_WORKER_ORDERS"


@dataclass(frozen=True, slots=True)
class Orders:
    folder: Path

    def begin_test(self, name: str) -> None:
        self.write("seed", name)
        self.write("draws", "")
        for stop in self.folder.glob("stop-*"):
            stop.unlink()

    def draw_hex(self, size_bytes: int) -> str:
        """The next of the test's seeds, whichever process asks for it."""
        with (self.folder / "draws").open("ab", buffering=0) as draws:
            draws.write(b".")
            number = draws.tell()
        seed = (self.folder / "seed").read_text()
        return Random(f"{seed}/{number}").randbytes(size_bytes).hex()

    def set_clock(self, setting: clock.Setting) -> None:
        self.write("clock", json.dumps(astuple(setting)))

    def read_clock(self) -> clock.Setting:
        return clock.Setting(*json.loads((self.folder / "clock").read_text()))

    def stop_in_slice(self, at_us: int) -> None:
        """The process that computes a live run's chunk up to this time gets SIGSTOP before it
        publishes the chunk. The test must then kill it.
        """
        self.write(f"stop-{at_us}", "")

    def take_stop(self, at_us: int) -> bool:
        try:
            (self.folder / f"stop-{at_us}").unlink()
        except FileNotFoundError:
            return False
        return True

    def write(self, name: str, text: str) -> None:
        draft = self.folder / "draft"
        draft.write_text(text)
        draft.replace(self.folder / name)
