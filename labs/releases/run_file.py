"""The format of an exported run: what the run is and what was done to it, as JSON.

{"format": "academy-run", "format_version": 1, "lab", "lab_version", "engine_version",
 "scenario", "parameters", "seed", "name", "commands": [{"at_us", "action", "args"}]}
"""

import json
from typing import Annotated, Any, Literal

import msgspec

from labs.engine import limits
from labs.engine.commands import Command
from labs.engine.definition import Lab
from labs.engine.errors import LabError, ParameterError

FORMAT_VERSION = 1
FILE_BYTES_MAX = 1024 * 1024

Count = Annotated[int, msgspec.Meta(ge=0, le=1_000_000)]


class Malformed(LabError):
    """The bytes are not an exported run."""


class Line(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    at_us: Annotated[int, msgspec.Meta(ge=0, lt=limits.RUN_US_MAX)]
    action: Annotated[str, msgspec.Meta(max_length=40)]
    args: dict[str, Any] = {}


class File(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    format: Literal["academy-run"]
    format_version: Literal[1]
    lab: Annotated[str, msgspec.Meta(max_length=40)]
    lab_version: Count
    engine_version: Count
    scenario: Annotated[str, msgspec.Meta(max_length=60)]
    parameters: dict[str, Any]
    seed: int
    name: Annotated[str, msgspec.Meta(max_length=80)] = ""
    commands: Annotated[list[Line], msgspec.Meta(max_length=limits.COMMANDS_MAX)] = []

    def checked(self, lab: Lab) -> tuple[dict[str, Any], list[Command]]:
        """All parameters and the command log, if the lab accepts them. Raises ParameterError."""
        parameters = lab.check_parameters(lab.scenario(self.scenario).parameters | self.parameters)
        log: list[Command] = []
        for seq, line in enumerate(self.commands, 1):
            if log and line.at_us < log[-1].at_us:
                raise ParameterError(
                    f"Command {seq} comes at {line.at_us} us, before the one above it, at "
                    f"{log[-1].at_us} us."
                )
            try:
                lab.check_action(line.action, line.args, parameters)
            except ParameterError as error:
                raise ParameterError(f"Command {seq}: {error}") from error
            log.append(Command(seq, line.at_us, line.action, line.args))
        return parameters, log


def decoded(data: bytes) -> File:
    """Raises Malformed."""
    if len(data) > FILE_BYTES_MAX:
        raise Malformed(f"A run's file has at most {FILE_BYTES_MAX // 1024} KB; this one has more.")
    try:
        return msgspec.json.decode(data.decode(json.detect_encoding(data)), type=File)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        raise Malformed(
            f"This is not the file of a run: {error}. Export one from the list of your runs to "
            "see what is expected."
        ) from error
