"""Whether a text has the colour of its background, which is how authors often hide an answer."""

import re
from functools import lru_cache
from typing import NamedTuple

from bs4 import Tag

type Colour = tuple[int, ...]  # red, green, blue and alpha, from 0 to 255
BLACK, WHITE, TRANSPARENT = (0, 0, 0, 255), (255, 255, 255, 255), (0, 0, 0, 0)
DIFFERENCE_MIN = 16  # in one channel, below which nobody can read the text
INHERITING = ("", "inherit", "unset", "currentcolor")


class Paint(NamedTuple):
    """None is what cannot be known, such as a picture or a variable of CSS."""

    text: Colour | None = BLACK
    background: Colour | None = TRANSPARENT

    @property
    def is_dark_on_page(self) -> bool:
        is_dark = self.text is not None and self.text[3] > 0 and max(self.text[:3]) < 128
        return is_dark and self.background == TRANSPARENT

    def is_invisible(self, page: Colour | None = WHITE) -> bool:
        if self.text is None or self.background is None:
            return False
        behind = page if self.background == TRANSPARENT else self.background
        return self.text == TRANSPARENT or (
            behind is not None
            and all(abs(a - b) < DIFFERENCE_MIN for a, b in zip(self.text, behind, strict=True))
        )

    def apply(self, tag: Tag, style: dict[str, str]) -> Paint:
        """Returns the paint inside this element."""
        text = style.get("color") or str(tag.get("color", ""))
        fill = style.get("background-color") or style.get("background") or tag.get("bgcolor", "")
        has_picture = style.get("background-image", "none") not in ("none", "initial")
        background = None if has_picture else parse_colour(str(fill))
        return Paint(
            self.text if text in INHERITING else parse_colour(text),
            self.background if background == TRANSPARENT else background,
        )


@lru_cache(maxsize=256)
def parse_colour(written: str) -> Colour | None:
    """Of CSS, or of Word, which leaves out the `#`."""
    if written in ("", "none", "transparent"):
        return TRANSPARENT
    from PIL import ImageColor  # slow to import, and most texts have no colours

    try:
        colour = ImageColor.getrgb(re.sub("^(?=[0-9a-fA-F]{6}$)", "#", written))
    except ValueError:
        return None
    return TRANSPARENT if colour[3:] == (0,) else (*colour, 255)[:4]
