"""The folder in which a student begins, as the site's download and `exercise start` give it."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path

from labs.exercises import site_client, starters
from labs.exercises.definition import Exercise


def build_folder(
    exercise: Exercise, language_name: str, *, site: str = "", local_steps: Sequence[str] = ()
) -> dict[str, str]:
    """The files by their paths. `local_steps` are the commands that test without a site."""
    language = starters.LANGUAGES[language_name]
    settings = {"site": site, "exercise": exercise.slug, "program": language.program}
    return {
        "README.md": "\n\n".join(write_task(exercise, site, local_steps)) + "\n",
        "INTERFACE.md": f"# The interface in {language.title}\n\n{language.manual}",
        ".gitignore": "*.run\n*.wasm\n",
        "exercise.py": Path(site_client.__file__).read_text(encoding="utf-8"),
        site_client.SETTINGS_FILE: json.dumps(settings, indent=2) + "\n",
        **starters.files(exercise, language_name),
    }


def write_task(exercise: Exercise, site: str, local_steps: Sequence[str]) -> Iterator[str]:
    """The blocks of the README, with what the exercise's page has under Task and Tests."""
    yield from (f"# {exercise.title}", exercise.brief.strip())
    if exercise.continues:
        yield f"This step continues `{exercise.continues}`, so you can bring your code along."
    yield "## Commands"
    yield "INTERFACE.md explains what a node can do."
    if local_steps:
        yield from ("To test yours on this machine, run this in the folder:", indent(local_steps))
    yield (
        "The first command below runs the site's tests as practice, and the second hands your "
        "node in. They ask once for a token, which you create under Your tokens on the site. "
        "On Windows, type `py` in place of `python3`."
    )
    option = "" if site else " --site URL"
    yield indent([f"python3 exercise.py {command}{option}" for command in ("test", "submit")])
    yield "## Requirements"
    yield "\n".join(f"- **{rule.title}.** {rule.text}" for rule in exercise.all_rules)
    if exercise.tiers and exercise.shows_tiers:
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


def indent(lines: Sequence[str]) -> str:
    return "\n".join(f"    {line}" for line in lines)
