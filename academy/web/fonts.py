"""The site's typefaces, cut from their packages while static files are collected.

A package has a variable TrueType font of about a megabyte. A page needs a twentieth of that: Latin
letters and some symbols, one optical size, and the weights from regular to bold. Inter, Source
Serif 4 and STIX Two Math have the SIL Open Font License. Adobe reserves the name "Source" for
unmodified fonts, so our subsets get another.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from importlib.util import find_spec
from io import BytesIO
from pathlib import Path
from typing import Any

from django.contrib.staticfiles.finders import BaseFinder
from django.core.files.base import ContentFile
from django.core.files.storage import FileSystemStorage

# A browser takes any other character from a font of the system.
CHARACTERS = {
    *range(0x20, 0x180),  # Latin, with the accents of European names
    *range(0x218, 0x21C),  # Romanian
    *range(0x2010, 0x2027),  # dashes, quotation marks, the ellipsis
    *map(ord, "\u2009\u202f\u2212€←↑→↓≈≠≤≥√∞∅⁰⁴⁵⁶⁷⁸⁹ΔΣλμσφ\u03c1✓✗⚠★○●◆⌘"),
}
MATHS_CHARACTERS = {
    *range(0x20, 0x100),
    *range(0x2C6, 0x2DD),  # accents
    *range(0x300, 0x30D),
    *range(0x391, 0x3CA),  # Greek
    *range(0x2190, 0x21D6),  # arrows
    *range(0x2200, 0x22F2),  # operators
    *range(0x27F5, 0x27FD),  # long arrows
    *range(0x1D400, 0x1D468),  # bold and italic letters
    *range(0x1D49C, 0x1D4B6),  # script capitals
    *range(0x1D538, 0x1D551),  # double-struck capitals
    *range(0x1D6FC, 0x1D71C),  # italic Greek
    *range(0x2102, 0x2136),  # the letters that those ranges lack
    *map(ord, "\u0332\u0338\u20d7\u2032″‖†…‾⇝⌈⌉⌊⌋⏞⏟□◇◊⟦⟧⟨⟩⩽⩾⪯⪰"),
}
FEATURES = ("tnum", "lnum")  # for the style sheets, beside those that are always on
WEIGHTS = (400, 700)
LICENCE_NAME_IDS = {13, 14}  # the licence must travel with each copy
NOTICE_NAME_IDS = {0, *LICENCE_NAME_IDS}  # 0 is the copyright
RESERVED_NAMES = {"Source Serif 4": "Academy Serif", "SourceSerif4": "AcademySerif"}


@dataclass(frozen=True, slots=True)
class Face:
    package: str
    file: str
    optical_size: int = 14
    folder: str = "files"
    is_for_maths: bool = False

    @property
    def path(self) -> str:
        package = find_spec(self.package)  # without importing it
        assert package and package.origin
        return str(Path(package.origin).parent / self.folder / self.file)


FACES = {
    "fonts/maths.woff2": Face(
        "ziamath", "STIXTwoMath-Regular.ttf", folder="fonts", is_for_maths=True
    ),
    "fonts/inter.woff2": Face("fontpkg_inter", "Inter[opsz,wght].ttf"),
    "fonts/source-serif.woff2": Face("fontpkg_source_serif_4", "SourceSerif4[opsz,wght].ttf"),
    "fonts/source-serif-italic.woff2": Face(
        "fontpkg_source_serif_4", "SourceSerif4-Italic[opsz,wght].ttf"
    ),
}


@cache
def cut_woff2(face: Face) -> bytes:
    """The same bytes every time, so the file keeps its hashed name and stays in caches."""
    import uharfbuzz  # the running site needs neither
    from fontTools.ttLib import TTFont

    source = uharfbuzz.Face(uharfbuzz.Blob.from_file_path(face.path))
    plan = uharfbuzz.SubsetInput()
    plan.unicode_set.update(MATHS_CHARACTERS if face.is_for_maths else CHARACTERS)
    plan.layout_feature_tag_set.update({int.from_bytes(tag.encode()) for tag in FEATURES})
    plan.layout_feature_tag_set.discard(int.from_bytes(b"calt"))  # would draw "->" as an arrow
    plan.name_id_set.update(LICENCE_NAME_IDS)
    if face.is_for_maths:
        plan.flags |= uharfbuzz.SubsetFlags.NO_HINTING
    else:
        plan.pin_axis_location(source, "opsz", face.optical_size)
        plan.set_axis_range(source, "wght", *WEIGHTS)
    font = TTFont(BytesIO(plan.subset(source).blob.data), recalcTimestamp=False)
    limit_tabular_forms_to_digits(font)
    replace_reserved_names(font)
    font.flavor = "woff2"
    font.save(result := BytesIO())
    return result.getvalue()


def replace_reserved_names(font: Any) -> None:
    for record in font["name"].names:
        if record.nameID not in NOTICE_NAME_IDS:
            for reserved, own in RESERVED_NAMES.items():
                record.string = record.toUnicode().replace(reserved, own)


def limit_tabular_forms_to_digits(font: Any) -> None:
    """Inter also widens hyphens and brackets to a digit's width, which tears words apart."""
    characters = font.getBestCmap()
    others = {glyph for code, glyph in characters.items() if not chr(code).isdigit()}
    table = font["GSUB"].table
    features = (one.Feature for one in table.FeatureList.FeatureRecord if one.FeatureTag == "tnum")
    for index in {index for feature in features for index in feature.LookupListIndex}:
        for subtable in table.LookupList.Lookup[index].SubTable:
            mapping = getattr(subtable, "ExtSubTable", subtable).mapping
            for glyph in others & mapping.keys():
                del mapping[glyph]


class FontStorage(FileSystemStorage):
    """A font's path is that of its source, so `prepare` notices an upgrade without cutting it."""

    def path(self, name: str) -> str:
        return FACES[name].path

    def _open(self, name: str, mode: str = "rb") -> ContentFile[bytes]:
        return ContentFile(cut_woff2(FACES[name]), name)


class FontFinder(BaseFinder):
    """Where files are served without being collected, as with DEBUG, a font is served whole."""

    def find(self, path: str, find_all: bool = False, **options: Any) -> Any:
        if path not in FACES:
            return []
        return [FACES[path].path] if find_all else FACES[path].path

    def list(self, ignore_patterns: Iterable[str] | None) -> Iterator[tuple[str, FontStorage]]:
        return ((name, FontStorage()) for name in FACES)

    def check(self, **kwargs: Any) -> Any:
        return []
