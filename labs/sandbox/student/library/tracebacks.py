"""Tracebacks that show the student's own lines and none of the library's."""

from labs.sandbox.student.library.source_files import MAIN, locate_line

FILE = MAIN  # under which all files are compiled
FRAMES_MAX = 12
AWAIT_IT = "An await is probably missing, as in: reply = await node.call(...)."
AWAITABLE = ("'Future'", "'Task'", "'Quorum'", "'coroutine'")


def with_advice(error: BaseException) -> str:
    text = str(error)[:300]
    if isinstance(error, AttributeError | TypeError):
        if any(words in text for words in AWAITABLE):
            return f"{text}. {AWAIT_IT}"
        if "can't be awaited" in text:
            return f"{text}. Remove this await: node.send, node.save and msg.reply do not wait."
    return text


def describe_exception(error: BaseException, source: str) -> tuple[str, str, int]:
    """The error in a line, its traceback, and the number of the last line in it (or 0)."""
    places, frame = [], error.__traceback__
    while frame is not None:
        code = frame.tb_frame.f_code
        if code.co_filename == FILE:
            places.append((frame.tb_lineno or code.co_firstlineno, f", in {code.co_name}"))
        frame = frame.tb_next
    summary = f"{type(error).__name__}: {with_advice(error)}".removesuffix(": ")
    lines = dict(enumerate(source.split("\n"), start=1))
    text = "Traceback (most recent call last):\n"
    for number, where in places[-FRAMES_MAX:]:
        path, own_number = locate_line(source, number)
        text += f'  File "{path}", line {own_number}{where}\n'
        text += f"    {lines.get(number, '').strip()[:120]}\n"
    return summary, text + summary, places[-1][0] if places else 0


def describe_syntax_error(error: SyntaxError, source: str) -> tuple[str, str, int]:
    """For a source that does not compile, the traceback is its line with a mark under the place."""
    number = error.lineno or 1
    line = dict(enumerate(source.split("\n"), start=1)).get(number, "").replace("\t", " ")
    column = max(0, (error.offset or 1) - 1)
    start = max(len(line) - len(line.lstrip()), column - 100)
    text = f"{line[start : start + 120]}\n{' ' * (column - start)}^"
    return f"{type(error).__name__}: {error.msg}", text, number
