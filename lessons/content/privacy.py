"""Makes a quiz of a lesson's text private or public, and leaves the rest of the text as it is."""

import re

OPTIONS = r"(?:[ \t]*:[\w-]+:.*\n)*"
OWN_OPTIONS = re.compile(r"^[ \t]*:(exam|display):.*\n", re.MULTILINE | re.IGNORECASE)


def write_options(source: str, name: str, option: str) -> str:
    """Replaces the quiz's `exam` and `display` by this option, if any."""
    block = re.compile(
        rf"^([ \t]*)(:{{3,}}[ \t]*\{{quiz\}}[ \t]+{re.escape(name)}[ \t]*(\r?\n))({OPTIONS})",
        re.MULTILINE,
    )

    def rewrite(found: re.Match[str]) -> str:
        indent, fence, line_end, options = found.groups()
        added = f"{indent}{option}{line_end}" if option else ""
        return f"{indent}{fence}{OWN_OPTIONS.sub('', options)}{added}"

    return block.sub(rewrite, source)


def make_private(source: str, name: str) -> str:
    return write_options(source, name, ":exam: true")


def make_public(source: str, name: str, display: str) -> str:
    return write_options(source, name, "" if display == "card" else f":display: {display}")
