"""`exercise start` writes a folder with the task, the manual and a starter."""

import argparse
import shlex
from collections.abc import Iterator
from pathlib import Path

from academy.operations.exercise.catalogue import find_exercise, list_slugs
from academy.operations.exercise.folders import spell_command
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from labs.exercises import starters
from labs.exercises.definition import Exercise


def run(options: argparse.Namespace) -> int:
    if options.slug is None:
        for one in map(find_exercise, list_slugs()):
            say(f"{one.slug:18}{', '.join(starters.languages(one)):12}{one.title}")
        return 0
    exercise, name = find_exercise(options.slug), options.language
    if name not in (known := starters.languages(exercise)):
        raise LaunchError(f"{exercise.slug} has starters in {' and '.join(known)}, not {name!r}.")
    folder = (options.folder or Path(exercise.slug)).expanduser()
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise LaunchError(f"{folder} already exists. Name a new folder after the exercise.")
    language = starters.LANGUAGES[name]
    files = {
        "README.md": "\n\n".join(write_task(exercise, language, folder)) + "\n",
        "INTERFACE.md": f"# The interface in {language.title}\n\n{language.manual}",
        ".gitignore": "*.run\n*.wasm\n",
        **starters.files(exercise, name),
    }
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text, encoding="utf-8")
    say(f"Wrote {exercise.title} in {language.title} to {folder}:")
    say(indent(sorted(files)))
    say("\nThe task is in README.md. To test your node:")
    say(indent([f"cd {shlex.quote(str(folder))}", *list_steps(exercise, language, folder)]))
    return 0


def list_steps(exercise: Exercise, language: starters.Language, folder: Path) -> list[str]:
    test = spell_command("test", exercise.slug, language.program, within=folder)
    return [language.build, test] if language.build else [test]


def write_task(exercise: Exercise, language: starters.Language, folder: Path) -> Iterator[str]:
    """The blocks of the README, with what the exercise's page has under Task and Tests."""
    submit = spell_command("submit", exercise.slug, language.program, within=folder)
    yield from (f"# {exercise.title}", exercise.brief.strip())
    if exercise.continues:
        yield f"This step continues `{exercise.continues}`, so you can bring your code along."
    yield "## Commands"
    yield "INTERFACE.md explains what a node can do. To test yours, run this in the folder:"
    yield indent(list_steps(exercise, language, folder))
    yield "To submit it, create a token under Your tokens on your site, and run:"
    yield indent([f"{submit} --site URL"])
    yield "## Requirements"
    yield "\n".join(f"- **{rule.title}.** {rule.text}" for rule in exercise.all_rules)
    if exercise.tiers:
        yield "## Tiers"
        yield (
            "Messages to and from clients do not count. The latency is the 95th percentile of "
            f"the time {exercise.latency_text}."
        )
        yield "\n".join(
            f"- {tier.name}: messages per operation up to {tier.messages_per_operation:g}, "
            f"latency up to {tier.latency_ms} ms"
            for tier in exercise.tiers
        )
    yield "## Tests"
    yield "\n".join(f"- **{test.title}.** {' '.join(test.plan)}" for test in exercise.tests)


def indent(lines: list[str]) -> str:
    return "\n".join(f"    {line}" for line in lines)
