"""A Python solution of several files as one text, so that it is stored and edited like any other.

The main file comes first, and each other file follows a heading with its path. Line numbers count
through the whole text, as in the site's editor, and `locate_line` converts them for messages.
"""

MAIN = "node.py"
HEADING = "# ==== Next file: "


def join_files(main: str, others: dict[str, str]) -> str:
    return main + "".join(f"\n{HEADING}{path}\n{others[path]}" for path in sorted(others))


def split_files(source: str) -> list[tuple[str, int, str]]:
    """The path of each file, the number of lines before it, and its text."""
    main, *parts = source.split(f"\n{HEADING}")
    files, offset = [(MAIN, 0, main)], main.count("\n") + 2
    for part in parts:
        path, _, text = part.partition("\n")
        files.append((path.strip(), offset, text))
        offset += part.count("\n") + 1
    return files


def locate_line(source: str, line: int) -> tuple[str, int]:
    """The file that has this line of the whole text, and the line's number there."""
    for path, offset, _ in reversed(split_files(source)):
        if offset < line:
            return path, line - offset
    return MAIN, line


def name_line(source: str, line: int) -> str:
    """`7` in the main file, else `2 of helpers.py`."""
    path, number = locate_line(source, line)
    return str(line) if number == line else f"{number} of {path[:80]}"
