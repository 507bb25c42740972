"""The budget of a step, and the error that says where a lab exceeded it."""

import os
import traceback
from collections.abc import Sequence
from pathlib import Path

from labs.engine.errors import LabError

# Seconds of processor time
STALL_S_MAX = 2.0  # while virtual time stands still and no further command is applied
STEP_S_MAX = 20.0  # of a whole step; enough to reach `limits.CHUNK_STEPS_MAX`
IMPORT_S_MAX = 5.0
GRACE_S = 1.0  # for an interrupted step to return, before its process is ended
MEMORY_BYTES_MAX = 384 * 2**20  # that the steps of one run may add to their process
CHECKPOINT_BYTES_MAX = 32 * 2**20  # because Redis keeps 18 checkpoints of each run

TIME = "used too much processor time"
MEMORY = "used too much memory"
STATE = "keeps too much state in its nodes"
BLOCKED = "waited instead of returning"

Frame = tuple[str, int]  # file, line
NOT_A_LAB = ("<frozen ", "/budget/", "/engine/", "/site-packages/", str(Path(os.__file__).parent))


class Overrun(LabError):
    """A step was stopped. `file` begins with the lab's folder, to hide the server's paths."""

    def __init__(self, lab: str, reason: str, file: str = "", line: int = 0) -> None:
        place = f" in {file}, line {line}" if file else ""
        super().__init__(f"The code of the lab {lab} {reason}{place}.")
        self.lab, self.reason, self.file, self.line = lab, reason, file, line


def locate_overrun(lab: str, reason: str, frames: Sequence[Frame]) -> Overrun:
    """Blames the innermost frame in the lab's folder, or else in code that it shares with other
    labs. `frames` begin with the innermost.
    """
    for file, line in frames:
        for folder in (lab, lab.replace("-", "_")):
            if folder in Path(file).parts[-3:-1]:
                return Overrun(lab, reason, file[file.rindex(f"{folder}/") :], line)
    for file, line in frames:
        if not any(part in file for part in NOT_A_LAB):
            return Overrun(lab, reason, "/".join(Path(file).parts[-2:]), line)
    return Overrun(lab, reason)


def list_frames(error: BaseException | None) -> list[Frame]:
    """Innermost first. Handling a MemoryError can raise another, so its context follows."""
    if error is None:
        return []
    steps = traceback.walk_tb(error.__traceback__)
    frames = [(frame.f_code.co_filename, line) for frame, line in steps]
    return [*reversed(frames), *list_frames(error.__context__)]
