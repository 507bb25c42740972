"""The text of a lesson's file, whatever editor saved it. Line ends stay as they are: what comes out
of the site is what went in.
"""

from labs import charsets
from lessons.content.problems import Problem
from lessons.content.text_limits import SOURCE_BYTES_MAX

BYTES_MAX = 4 * SOURCE_BYTES_MAX  # in UTF-32
EXAMPLE = "“Save as”, UTF-8"


class Unreadable(ValueError):
    """Not the bytes of a lesson. Holds the problem."""

    def __init__(
        self, line: int, what: str, expected: str = "a text file in UTF-8.", example: str = EXAMPLE
    ) -> None:
        super().__init__(what)
        self.problem = Problem(line=line, what=what, expected=expected, example=example)


def decode(data: bytes, chosen: str = "") -> tuple[str, str]:
    """The text, and a remark where its encoding had to be guessed. Raises Unreadable."""
    if len(data) > BYTES_MAX:
        raise Unreadable(
            1,
            f"The file has more than {BYTES_MAX} bytes.",
            f"a text of at most {SOURCE_BYTES_MAX}.",
            "two lessons instead of one",
        )
    if not data.strip():
        raise Unreadable(
            1,
            "The file is empty.",
            "a lesson.",
            '---, id: "8.5", title: Consensus, ---, # Consensus',
        )
    try:
        text, guess = charsets.decode(data, chosen)
    except charsets.Undecodable as error:
        raise Unreadable(error.line, str(error)) from None
    return text, "".join(guess.notes) if guess else ""
