"""What holds for any document and any picture. Hypothesis uses the same seeds on every run."""

import io
import re
import zipfile
from contextlib import suppress
from html import escape

import pytest
from bs4 import BeautifulSoup
from hypothesis import given, settings
from hypothesis import strategies as st
from PIL import Image, ImageOps

from lessons.content.markdown import MARKDOWN
from lessons.content.text import parse
from lessons.conversion.refusal import Refused
from lessons.media import pictures
from lessons.pasting.documents import convert
from tests import documents
from tests.tiers import repeats

examples = settings(max_examples=repeats(100, 3000), deadline=None)
HEAD = '---\nid: "9.1"\ntitle: T\n---\n# T\n\n'
WORDS = st.lists(st.sampled_from([*"ab1 .,:*_~`[]<>#|-+&", "1. ", "é"]), max_size=5).map("".join)
SECRET = "secret"


def shown(text):
    """As the lesson's page has it."""
    assert parse(HEAD + text).problems == []
    return BeautifulSoup(MARKDOWN.render(f"\n{text}"), "html.parser")


def squeezed(text):
    return re.sub(r"\s", "", text)


def text_or_nothing(data, name):
    try:
        return convert(data, name).text
    except Refused as error:
        assert "no text" in str(error)
        return ""


def wrapped(tags, content):
    """Strategies here draw a pair of markup and the text that it shows."""
    return st.builds(
        lambda tag, parts: (
            f"<{tag}>{''.join(markup for markup, _ in parts)}</{tag.split()[0]}>",
            "".join(text for _, text in parts),
        ),
        st.sampled_from(tags),
        st.lists(content, max_size=3),
    )


INLINE = st.recursive(
    WORDS.map(lambda words: (escape(words), words))
    | st.sampled_from([("<br>", ""), (f"<span hidden>{SECRET}</span>", "")]),
    lambda inner: wrapped(["b", "i", "u", "s", "code", "span", "font"], inner),
    max_leaves=6,
)
BLOCKS = st.recursive(
    wrapped(["p", "h2", "h3", "pre"], INLINE)
    | wrapped(["table"], wrapped(["tr"], wrapped(["td", "td colspan=2", "th rowspan=2"], INLINE))),
    lambda inner: (
        wrapped(["div", "blockquote"], inner)
        | wrapped(["ul", "ol", "ol start=3"], wrapped(["li"], inner | INLINE))
    ),
    max_leaves=6,
)


@examples
@given(wrapped(["div"], BLOCKS))
def test_a_page_keeps_exactly_the_text_that_it_shows(page):
    html, text = page
    assert squeezed(shown(text_or_nothing(html.encode(), "a.html")).text) == squeezed(text)


FORMATS = ["b", "i", "strike", 'u w:val="single"', "vanish"]
RUNS = st.lists(st.tuples(WORDS, st.lists(st.sampled_from(FORMATS), max_size=2)), max_size=4)


@examples
@given(st.lists(st.tuples(RUNS, st.sampled_from([None, 0, 1])), max_size=5))
def test_a_word_file_keeps_exactly_the_text_that_it_shows(paragraphs):
    body = "".join(
        documents.paragraph(
            "".join(documents.run(escape(words), *formats) for words, formats in runs), level=level
        )
        for runs, level in paragraphs
    )
    visible = (
        words for runs, _ in paragraphs for words, formats in runs if "vanish" not in formats
    )
    page = shown(text_or_nothing(documents.docx(body), "a.docx"))
    assert squeezed(page.text) == squeezed("".join(visible))


@examples
@given(st.lists(st.text("ab1 .\t•-", max_size=8), max_size=6))
def test_plain_text_keeps_its_letters_in_order(lines):
    text = "\n".join(f"{line}x" for line in lines)
    letters = re.findall("[abx]", re.sub(r"(?m)^[ \t]*[ab]\.\t(?=\S)", "", text))  # without markers
    assert re.findall("[abx]", shown(text_or_nothing(text.encode(), "a.txt")).text) == letters


DAMAGE = st.lists(st.tuples(st.floats(0, 1), st.integers(0, 9), st.binary(max_size=3)), max_size=3)


def damaged(data, damage):
    for share, length, replacement in damage:
        at = int(share * len(data))
        data = data[:at] + replacement + data[at + length :]
    return data


@examples
@given(st.sampled_from([documents.WORD_CLIPBOARD, documents.GOOGLE_CLIPBOARD]), DAMAGE)
def test_a_damaged_page_is_read_as_a_valid_lesson_or_refused(page, damage):
    with suppress(Refused):
        shown(convert(damaged(page.encode(), damage), "a.html").text)


@examples
@given(st.data())
def test_a_word_file_that_lacks_any_element_or_attribute_is_read_or_refused(data):
    with zipfile.ZipFile(io.BytesIO(documents.docx())) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    name = data.draw(st.sampled_from([name for name in parts if not name.endswith(".png")]))
    pieces = re.split(rb'(<[\w:]+/>|<w:\w+ w:val="\w+"/>| (?!xmlns)[\w:]+="[^"]*")', parts[name])
    gone = data.draw(st.sets(st.sampled_from(range(1, len(pieces), 2)), max_size=3))
    parts[name] = b"".join(piece for at, piece in enumerate(pieces) if at not in gone)
    with suppress(Refused):
        assert "Majority" in shown(convert(documents.zipped(parts), "a.docx").text).text


@examples
@given(st.sampled_from(pictures.FORMATS), DAMAGE)
def test_a_damaged_picture_is_encoded_anew_or_refused(kind, damage):
    with suppress(Refused):
        made = pictures.encoded(damaged(documents.picture(kind, (16, 12)), damage))
        with Image.open(io.BytesIO(made.data)) as image:
            image.load()
            assert image.size == (made.width, made.height)


@examples
@given(
    st.tuples(st.integers(1, 12), st.integers(1, 12)),
    st.sampled_from(["1", "L", "LA", "P", "RGB", "RGBA"]),
    st.integers(1, 8),
    st.randoms(),
)
def test_a_picture_keeps_its_pixels_when_it_is_converted_in_strips(size, mode, orientation, rng):
    original = Image.frombytes("RGBA", size, rng.randbytes(size[0] * size[1] * 4)).convert(mode)
    exif, file = Image.Exif(), io.BytesIO()
    exif[0x0112] = orientation
    original.save(file, "PNG", exif=exif)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pictures, "STRIP_PIXELS", 20)
        made = Image.open(io.BytesIO(pictures.encoded(file.getvalue()).data))
    expected = ImageOps.exif_transpose(Image.open(file)).convert(made.mode)
    assert (made.size, made.tobytes(), made.info) == (expected.size, expected.tobytes(), {})
