"""The languages in which an exercise can be solved, and the files that a student begins with."""

from dataclasses import dataclass
from pathlib import Path

from labs.exercises.definition import Exercise
from labs.sandbox import student

GO = Path(student.__file__).with_name("go")
GO_MOD = "module node\n\ngo 1.22\n"


@dataclass(frozen=True, slots=True, kw_only=True)
class Language:
    title: str
    build: str  # a line for the shell, or nothing
    program: str  # the file that is judged
    manual: str  # in Markdown


LANGUAGES = {
    "python": Language(title="Python", build="", program="node.py", manual=student.INTERFACE),
    "go": Language(
        title="Go",
        build="GOOS=wasip1 GOARCH=wasm go build -trimpath -o node.wasm .",
        program="node.wasm",
        manual=(GO / "interface.md").read_text(encoding="utf-8"),
    ),
}


def go_starter(exercise: Exercise) -> Path:
    return exercise.starter.path.with_suffix(".go")


def languages(exercise: Exercise) -> tuple[str, ...]:
    """A planted bug has no Go starter, because its task is to repair one particular Python file."""
    return ("python", "go") if go_starter(exercise).exists() else ("python",)


def files(exercise: Exercise, language: str) -> dict[str, str]:
    """By relative path. Raises KeyError if the exercise is not offered in this language."""
    if language not in languages(exercise):
        raise KeyError(language)
    if language == "python":
        return {"node.py": exercise.starter.text}
    paths = {"main.go": go_starter(exercise)}
    paths |= {f"cluster/{path.name}": path for path in sorted(GO.glob("cluster/*.go"))}
    texts = {name: path.read_text(encoding="utf-8") for name, path in paths.items()}
    return {"go.mod": GO_MOD, **texts}
