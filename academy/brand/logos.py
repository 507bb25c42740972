"""Turns an uploaded picture into the logo. Only a conversion's child process should do so.

The logo is a small PNG, because mail programs show no SVG. It has its own background, so that it
can be seen in both themes and on paper.
"""

import io
from xml.etree import ElementTree

from defusedxml.ElementTree import fromstring
from PIL import Image, ImageOps, ImageStat

from lessons.conversion.refusal import Refused
from lessons.media import pictures

SIZE_MAX = (720, 144)  # sharp on paper, where it is 1 cm high
MARGIN = 12
RASTER_PIXELS = 1500  # of a drawing's longer side, before it is cropped
LIGHT, DARK = "#ffffff", "#24282c"
BRIGHTNESS_MAX = 215  # of 255: a brighter logo was made for a dark background


def make_logo(data: bytes) -> bytes:
    """Raises Refused."""
    picture = pictures.encoded(data)
    pixels = rasterise(picture.data) if picture.extension == "svg" else picture.data
    image = Image.open(io.BytesIO(pixels)).convert("RGBA")
    if (visible := image.getbbox()) is None:
        raise Refused("The picture is blank. Export it again, as PNG.")
    is_transparent = image.getchannel("A").getextrema() != (255, 255)
    image = image.crop(visible)
    image.thumbnail(SIZE_MAX, Image.Resampling.LANCZOS)
    out = io.BytesIO()
    (add_background(image) if is_transparent else image).convert("RGB").save(out, "PNG")
    return out.getvalue()


def add_background(image: Image.Image) -> Image.Image:
    [brightness] = ImageStat.Stat(image.convert("L"), image.getchannel("A")).mean
    colour = DARK if brightness > BRIGHTNESS_MAX else LIGHT
    flat = Image.alpha_composite(Image.new("RGBA", image.size, colour), image)
    return ImageOps.expand(flat, MARGIN * image.height // SIZE_MAX[1], colour)


def rasterise(svg: bytes) -> bytes:
    """Drops references to other files first, since the renderer would read them from our disk."""
    import novasvg  # it complains of leaks when a process that has loaded it ends

    root = fromstring(svg)
    if root.find(".//{*}text") is not None:
        raise Refused("The drawing has text, which needs its fonts. Export it as PNG.")
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]  # the renderer knows no namespaces
        element.attrib = {
            name.rpartition("}")[2]: value
            for name, value in element.attrib.items()
            if not name.endswith("href")
            or value.startswith(("#", "data:image/png", "data:image/jp"))
        }
    drawing = novasvg.Document.load_from_data(ElementTree.tostring(root, encoding="unicode"))
    if drawing is None or min(drawing.width, drawing.height) <= 0:
        raise Refused("The drawing cannot be read. Export it as PNG.")
    scale = RASTER_PIXELS / max(drawing.width, drawing.height)
    width, height = (max(1, round(side * scale)) for side in (drawing.width, drawing.height))
    return bytes(drawing.render_to_bitmap(width, height, novasvg.Color(0, 0, 0, 0)).to_png())
