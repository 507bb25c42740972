"""Tells the code of a JavaScript module from its comments and literals, for `bundles`."""

import re

TOKEN = re.compile(
    r"""(?P<comment>//[^\n]*|/\*.*?\*/)
    | (?P<string>"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')
    | (?P<space>\s+) | [\w$]+ | \+\+ | -- | .""",
    re.DOTALL | re.VERBOSE,
)
REGEX = re.compile(r"/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n\[])+/")
TEMPLATE_TEXT = re.compile(r"[`}](?:\\.|[^`\\])*?(?:`|\$\{)", re.DOTALL)  # up to the next code
# After these tokens a slash begins a regular expression, and after any other it divides.
BEFORE_VALUE = {"", *"([{,;:?=<>!&|^~+-*%", "return", "typeof", "case", "of", "in", "yield", "else"}
CLOSING = {"(": ")", "[": "]", "{": "}"}
PLACEHOLDER = "${"


def strip_comments(source: str, *, keeps_layout: bool = True) -> tuple[str, str]:
    """The source without its comments, and the same with spaces instead of its strings, regular
    expressions and the text of its templates. Without `keeps_layout`, indentation goes too.

    Raises ValueError if brackets or quotes do not pair up, as after a slash that was misread.
    """
    kept: list[str] = []
    blanked: list[str] = []
    expected: list[str] = []  # what ends each open bracket
    position, previous = 0, ""
    while token := TOKEN.match(source, position):
        text, is_literal = token[0], token.lastgroup == "string"
        if text == "`" or (text == "}" and expected[-1:] == [PLACEHOLDER]):
            if text == "}":
                expected.pop()
            text, is_literal = match_literal(TEMPLATE_TEXT, source, position), True
            if text.endswith(PLACEHOLDER):
                expected.append(PLACEHOLDER)
        elif text == "/" and previous in BEFORE_VALUE:
            text, is_literal = match_literal(REGEX, source, position), True
        elif text in CLOSING:
            expected.append(CLOSING[text])
        elif text in ("'", '"') or (text in CLOSING.values() and expected[-1:] != [text]):
            raise make_error(source, position)
        elif text in CLOSING.values():
            expected.pop()
        if token.lastgroup not in ("comment", "space"):
            previous = text[-1] if text.endswith(PLACEHOLDER) else text
        position += len(text)
        if token.lastgroup == "comment":
            text = " \n" if "\n" in text else " "  # a line break can end a statement
        elif token.lastgroup == "space" and not keeps_layout:
            text = "\n" if "\n" in text else " "
        kept.append(text)
        blanked.append(" " * len(text) if is_literal else text)
    if expected:
        raise ValueError("a bracket is never closed.")
    return "".join(kept), "".join(blanked)


def match_literal(pattern: re.Pattern[str], source: str, position: int) -> str:
    if found := pattern.match(source, position):
        return found[0]
    raise make_error(source, position)


def make_error(source: str, position: int) -> ValueError:
    line = source.count("\n", 0, position) + 1
    return ValueError(f"the {source[position]} in line {line} has no counterpart.")


def declares_several(code: str, start: int) -> bool:
    """Whether the statement at `start` of blanked code has a comma outside all brackets."""
    depth = 0
    for character in code[start:]:
        depth += (character in "([{") - (character in ")]}")
        if depth == 0 and character in ",;":
            return character == ","
    return False


def follows_async(code: str, position: int) -> bool:
    """Whether `async` comes before this position of blanked code, in the same top-level statement.
    Such a statement begins in the first column, as the formatter writes it.
    """
    statement = re.split(r"\n(?=[\w$])", code[: position + 1])[-1]
    return re.search(r"\basync\b", statement) is not None
