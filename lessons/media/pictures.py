"""Decodes a picture and encodes it again, so that only its pixels remain: no location from a
camera, and no other file hidden behind it. Only a conversion's child process should do so.
"""

import io
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from xml.etree import ElementTree

from defusedxml.ElementTree import fromstring
from PIL import AvifImagePlugin, ExifTags, Image, ImageCms, ImageOps, ImageSequence

from lessons.conversion import progress
from lessons.conversion.refusal import Refused

FORMATS = ("PNG", "JPEG", "GIF", "WEBP", "AVIF", "BMP", "TIFF")
PIXELS_MAX = 64_000_000  # of all frames together
FRAMES_MAX = 500
SIZE_MAX = (2000, 4000)  # a larger picture is scaled down
STRIP_PIXELS = 2_000_000  # converted at a time
SVG_BYTES_MAX = 2 * 1024 * 1024
SVG = "{http://www.w3.org/2000/svg}svg"
SVG_START = re.compile(rb"<(?:\w+:)?svg[\s>]")
ACTIVE = {"script", "iframe", "object", "embed"}
EXPECTED = "Use a PNG, JPEG, GIF, WebP, AVIF, TIFF, BMP or SVG file."
TOO_LARGE = (
    f"The picture has more than {PIXELS_MAX // 1_000_000} million pixels or {FRAMES_MAX} frames. "
    "Save a smaller copy."
)
NO_MEMORY = "The picture needs too much memory to decode. Save a smaller copy."

type Size = tuple[int | None, int | None]
type Crop = tuple[
    float, float, float, float
]  # the shares cut off at the left, top, right and bottom
WHOLE: Crop = (0, 0, 0, 0)

AvifImagePlugin.DEFAULT_MAX_THREADS = 1  # a thread for each core would use up the address space


@dataclass(frozen=True, slots=True, kw_only=True)
class Picture:
    data: bytes
    extension: str
    width: int | None = None  # an SVG drawing has no size in pixels
    height: int | None = None


def encoded(data: bytes, crop: Crop = WHOLE) -> Picture:
    """The content decides what it is, whatever the file was called. Raises Refused."""
    try:
        with Image.open(io.BytesIO(data), formats=FORMATS) as image:
            return raster(image, crop)
    except Refused:
        raise
    except Image.UnidentifiedImageError:
        if SVG_START.search(data[:4096].replace(b"\0", b"")):
            return drawing(data)
        raise Refused(why_not(data)) from None
    except Image.DecompressionBombError:
        raise Refused(TOO_LARGE) from None
    except MemoryError:
        raise Refused(NO_MEMORY) from None
    except Exception as error:  # each decoder has errors of its own
        raise Refused("The picture is damaged or incomplete. Save it again.") from error


def measure(files: Mapping[str, bytes]) -> dict[str, Size]:
    """Checks pictures that are stored unchanged. Raises Refused, starting with a file's name."""
    sizes = {}
    for number, (name, data) in enumerate(files.items(), 1):
        progress.report(f"Checking picture {number} of {len(files)}")
        try:
            made = (name.startswith("slide-") and read_slide(data)) or encoded(data)
        except Refused as error:
            raise Refused(f"{name}: {error}") from None
        if (made.extension == "svg") != name.endswith(".svg"):
            raise Refused(f"{name}: The picture is not of the kind that its name says.")
        sizes[name] = made.width, made.height
    return sizes


def read_slide(data: bytes) -> Picture | None:
    """Only decodes it, because a lesson can have hundreds. None if it is no such picture."""
    with suppress(Exception), Image.open(io.BytesIO(data), formats=["WEBP"]) as image:
        if max(image.size) <= SIZE_MAX[0] and getattr(image, "n_frames", 1) == 1:
            image.load()
            return Picture(data=data, extension="webp", width=image.width, height=image.height)
    return None


def why_not(data: bytes) -> str:
    if data[4:8] == b"ftyp" and data[8:12] in (b"heic", b"heix", b"mif1", b"hevc"):
        return "This is a HEIC photo, which most browsers cannot show. Export it as JPEG."
    if data.startswith(b"%PDF"):
        return "This is a PDF document. Insert it as slides or as an attachment."
    if b"<mxfile" in data[:1024]:
        return "This is a draw.io file. In draw.io, choose File, Export as, and PNG or SVG."
    return f"This file is not a picture. {EXPECTED}" if data else "The file is empty."


def raster(image: Image.Image, crop: Crop) -> Picture:
    frames = getattr(image, "n_frames", 1) if image.format in ("GIF", "WEBP", "PNG") else 1
    if image.width * image.height * frames > PIXELS_MAX or frames > FRAMES_MAX:
        raise Refused(TOO_LARGE)
    out = io.BytesIO()
    if frames > 1:
        return animation(image, crop, out)
    is_photo = image.format in ("JPEG", "MPO", "WEBP", "AVIF")
    if crop == WHOLE:  # JPEG decodes much faster at a smaller scale
        image.draft(None, (SIZE_MAX[0], SIZE_MAX[0]))
    flat = plain(image, crop)
    extension = "jpg" if is_photo and flat.mode == "RGB" else "png"
    flat.save(out, "JPEG" if extension == "jpg" else "PNG", quality=88)
    return Picture(data=out.getvalue(), extension=extension, width=flat.width, height=flat.height)


def animation(image: Image.Image, crop: Crop, out: io.BytesIO) -> Picture:
    loop, frames, durations = image.info.get("loop", 1), [], []
    for frame in ImageSequence.Iterator(image):
        frames.append(plain(frame, crop))
        durations.append(int(frame.info.get("duration", 100)))
    first, *rest = frames
    options = {"duration": durations, "loop": loop, "lossless": True, "method": 0}
    first.save(out, "WEBP", save_all=True, append_images=rest, **options)
    return Picture(data=out.getvalue(), extension="webp", width=first.width, height=first.height)


def plain(image: Image.Image, crop: Crop) -> Image.Image:
    """An upright copy in sRGB, within the size limit and without metadata. It is converted and
    narrowed strip by strip, so that only the original is ever in memory at its full size.
    """
    image.load()
    orientation = image.getexif().get(ExifTags.Base.Orientation, 1)
    left, right = kept_range(image.width, crop[0], crop[2])
    top, bottom = kept_range(image.height, crop[1], crop[3])
    width_max, height_max = SIZE_MAX[::-1] if orientation in (5, 6, 7, 8) else SIZE_MAX
    scale = min(1, width_max / (right - left), height_max / (bottom - top))
    width, height = (max(1, round(side * scale)) for side in (right - left, bottom - top))
    copy = Image.new("RGBA" if image.has_transparency_data else "RGB", (width, bottom - top))
    rows = max(1, STRIP_PIXELS // (right - left))
    for y in range(top, bottom, rows):
        strip = image.crop((left, y, right, min(y + rows, bottom)))
        if strip.mode.startswith("I;16"):  # converting would clip all but the darkest to white
            strip = strip.convert("I").point(lambda value: value / 257)
        strip = in_srgb(strip).convert(copy.mode)
        copy.paste(strip.resize((width, strip.height), Image.Resampling.LANCZOS), (0, y - top))
    copy = copy.resize((width, height), Image.Resampling.LANCZOS)
    copy.getexif()[ExifTags.Base.Orientation] = orientation
    ImageOps.exif_transpose(copy, in_place=True)
    return copy


def kept_range(length: int, before: float, after: float) -> tuple[int, int]:
    """At least one pixel remains."""
    start = min(length - 1, round(length * before))
    return start, max(start + 1, round(length * (1 - after)))


def in_srgb(image: Image.Image) -> Image.Image:
    profile = image.info.get("icc_profile")
    if not profile or image.mode not in ("RGB", "RGBA", "CMYK"):
        return image
    mode = "RGBA" if image.mode == "RGBA" else "RGB"
    try:
        srgb = ImageCms.createProfile("sRGB")
        return ImageCms.profileToProfile(image, io.BytesIO(profile), srgb, outputMode=mode) or image
    except ImageCms.PyCMSError:
        return image


def drawing(data: bytes) -> Picture:
    """SVG without its scripts. The header with which it is served forbids them as well."""
    if len(data) > SVG_BYTES_MAX:
        raise Refused("An SVG drawing may have up to 2 MB. Export it as PNG.")
    try:
        root = fromstring(data)
        for element in root.iter():
            element[:] = [one for one in element if one.tag.rpartition("}")[2] not in ACTIVE]
            element.attrib = {
                name: value
                for name, value in element.attrib.items()
                if not name.lower().startswith("on") and "javascript:" not in value.lower()
            }
        if root.tag != SVG:
            raise Refused(f"This file is not a picture. {EXPECTED}")
        return Picture(data=ElementTree.tostring(root, encoding="utf-8"), extension="svg")
    except Refused:
        raise
    except (ValueError, LookupError, ElementTree.ParseError, RecursionError) as error:
        raise Refused(
            "The drawing is not plain SVG: it is damaged, or it defines entities. Export it again, "
            "or as PNG."
        ) from error
