"""The JavaScript modules and style sheets that a page fetches early."""

import json
from collections.abc import Sequence
from functools import cache
from typing import Any

from django import template
from django.templatetags.static import static

from labs.pages import bundles
from labs.pages.panels import FIGURE, with_imports

register = template.Library()
register.filter("with_imports", with_imports)


@register.simple_tag
def player_sheets() -> Sequence[str]:
    return [bundles.SHEET] if bundles.are_served() else bundles.SHEETS


@register.inclusion_tag("labs/figure_modules.html", takes_context=True)
def figure_modules(context: template.Context) -> dict[str, Any]:
    """Must come before the page's first module script, as every import map must."""
    if not bundles.are_served():
        return {"preloaded": with_imports(FIGURE)}
    return {
        "preloaded": [bundles.SCRIPT, *bundles.OUTSIDE],
        "import_map": write_import_map(static(bundles.SCRIPT)),
        "nonce": context.get("csp_nonce"),
    }


@cache
def write_import_map(bundle_url: str) -> str:
    urls = map(static, sorted(bundles.list_modules()))
    return json.dumps({"imports": dict.fromkeys(urls, bundle_url)})
