"""Explains the common first mistakes in a node, after it has failed.

`exceptions` explains an error at the line that raised it, and `silent` finds the line of a mistake
that raises nothing. Neither runs the source or changes an outcome.
"""

import re

from labs.exercises.definition import Exercise
from labs.exercises.mistakes.exceptions import explain_exception
from labs.exercises.mistakes.silent import find_silent_mistake
from labs.exercises.stdin_programs import explain_stdin_program, find_stdin_line
from labs.exercises.verdicts import Mistake
from labs.sandbox.student.library.messages import explain_missing_node
from labs.sandbox.student.library.source_files import name_line
from labs.sandbox.student.programs import Module, Source, Trusted
from labs.sandbox.student.protocol import sanitized

CODE_CHARACTERS_MAX = 160
TEXT_CHARACTERS_MAX = 500
NAMES_N0 = re.compile(r"""[^#]*["']n0["']""")


def find_mistake(exercise: Exercise, source: Source, failure: str, line: int) -> Mistake | None:
    """`failure` is the verdict's text. `line` is the one that raised an exception, or else 0."""
    if isinstance(source, Module):
        return None
    program = source.text if isinstance(source, Trusted) else source
    lines = {
        number: sanitized(code.strip(), CODE_CHARACTERS_MAX)
        for number, code in enumerate(program.split("\n"), start=1)
    }
    n0_lines = [number for number, code in lines.items() if NAMES_N0.match(code)]
    if stdin_line := find_stdin_line(program):
        line, text = stdin_line, explain_stdin_program(exercise.slug)
    elif n0_lines and (not line or "'n0'" in failure):
        line, text = n0_lines[0], explain_missing_node("n0").strip()
    elif line:
        text = explain_exception(failure, lines.get(line, ""))
    else:
        line, text = find_silent_mistake(exercise.functions, program, failure)
    if not text or line not in lines:
        return None
    place = sanitized(name_line(program, line))
    return Mistake(
        line=line, place=place, code=lines[line], text=sanitized(text, TEXT_CHARACTERS_MAX)
    )


def explain_go_failure(failure: str, source: str) -> str:
    """A module's failure with advice. This needs the source, because the compiler turns a
    comparison with a short string into one of numbers.
    """
    advice = explain_missing_node("n0")
    for line in source.split("\n"):
        if '"n0"' in line.partition("//")[0] and advice not in failure:
            code = sanitized(line.strip(), CODE_CHARACTERS_MAX)
            return f"{failure} Your source has the line `{code}`.{advice}"
    return failure
