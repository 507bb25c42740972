"""The address that staff give to their students, and who can reach it."""

from base64 import b64encode
from functools import lru_cache
from typing import Any

from django import template
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html

from academy.runtime.paths import TYPED
from academy.runtime.site_address import is_loopback, read_host
from academy.web.public_address import build_public_url

register = template.Library()


@register.simple_tag
def public_url(request: HttpRequest, view: str, *arguments: Any) -> str:
    return build_public_url(request, reverse(view, args=arguments))


@register.simple_tag
def join_address(request: HttpRequest) -> str:
    """In a narrow column, it breaks before its path and not inside a word."""
    path = reverse("classes:join")
    site = build_public_url(request, path).removesuffix(path)
    return format_html('<span class="join-address">{}<wbr>{}</span>', site, path)


@register.inclusion_tag("classes/reach.html")
def site_reach(request: HttpRequest, code: str = "", is_projected: bool = False) -> dict[str, Any]:
    """With a join code, it also shows a QR code that fills it in. A projector gets no command."""
    url = build_public_url(request, reverse("classes:join", query={"code": code}))
    is_local = is_loopback(read_host(url))
    return {
        "is_local": is_local,
        "is_encrypted": url.startswith("https:"),
        "qr_code": draw_qr_code(url) if code and not is_local else "",
        "command": "" if is_projected else TYPED,
    }


@register.filter("qr_code")
@lru_cache(maxsize=64)
def draw_qr_code(url: str) -> str:
    """Returns a data URL. The library loads Pillow, which most processes never need."""
    import qrcode
    from qrcode.image.svg import SvgPathFillImage

    drawing = qrcode.make(url, image_factory=SvgPathFillImage).to_string()
    return f"data:image/svg+xml;base64,{b64encode(drawing).decode()}"
