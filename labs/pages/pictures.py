"""Finds and serves the pictures of figures: the modules in the folder `pictures` of each lab.

The pictures of the project's own labs are static files, under their paths in the package. A lab in
LABS_DIR or in another package may be added after the static files were collected, as in a
container, and a mistake in it must not stop `collectstatic`. A view therefore serves its pictures.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from hashlib import blake2b
from pathlib import Path
from typing import Any

import msgspec
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.templatetags.static import static
from django.utils.cache import get_conditional_response
from django.views.decorators.cache import cache_control
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_safe

from labs import catalog
from labs.engine.definition import Lab
from labs.engine.shapes import Shape, describe_type
from labs.real import registry

PACKAGE = Path(__file__).resolve().parents[1]
DRAWING = "player/drawing.js"  # what pictures import
STATIC_IMPORT = re.compile(rb"""(?<=["'])/static/([\w./-]+\.js)(?=["'])""")


@dataclass(frozen=True, slots=True)
class Picture:
    module: str  # the name of a static file, or an address on the site
    lab: Lab | None = None  # the installed lab whose folder has it


def is_static(module: str) -> bool:
    return not module.startswith("/")


@cache
def list_lab_folders() -> dict[str, tuple[Lab, Path]]:
    """Every installed lab with its folder, by its slug."""
    simulated = {slug: (catalog.find(slug), catalog.folder(slug)) for slug in catalog.slugs()}
    return simulated | {slug: (lab, lab.folder.resolve()) for slug, lab in registry.labs().items()}


@cache
def find_picture(slug: str, name: str) -> Picture:
    """Looks in the lab's own folder, and then lets it borrow one of the project's pictures.

    Archived versions of a lab use the pictures of the installed one. A picture that is nowhere gets
    the address that it would have, so that only its figure reports the failure, not the whole page.
    """
    folders = list_lab_folders()
    own = [folders[slug]] if slug in folders else []
    shipped = [(lab, folder) for lab, folder in folders.values() if folder.is_relative_to(PACKAGE)]
    address = f"/labs/{slug}/pictures/{name}.js"
    for lab, folder in (*own, *shipped):
        file = folder / "pictures" / f"{name}.js"
        if not file.is_file():
            continue
        if file.is_relative_to(PACKAGE):
            return Picture(file.relative_to(PACKAGE.parent).as_posix(), lab)
        return Picture(address, lab)
    return Picture(address, own[0][0] if own else None)


def describe_figure(lab: Lab, figure: Mapping[str, Any]) -> dict[str, Any]:
    """Adds what the figure's picture needs (static/player/figure/view.js)."""
    picture = find_picture(lab.slug, figure["picture"])
    return {**figure, "module": picture.module, **describe_names(lab, picture.lab or lab)}


def describe_names(lab: Lab, owner: Lab) -> dict[str, Any]:
    """The names of rows and the constants come from the lab that owns the picture, because the
    picture was written against them and an archived version may not declare any.
    """
    return {
        "constants": msgspec.to_builtins(dict(getattr(owner, "constants", {}))),
        "rows": describe_rows(owner),
        "messages": describe_messages(owner) | describe_messages(lab),
    }


@cache
def describe_rows(lab: Lab) -> dict[str, Shape]:
    return {key: describe_type(annotation) for key, annotation in getattr(lab, "rows", {}).items()}


@cache
def describe_messages(lab: Lab) -> dict[str, Any]:
    """Returns the shapes of those fields of messages that hold rows. `Lab.info` names the rest."""
    described = {}
    for message in lab.messages:
        with suppress(TypeError, NameError):  # msgspec can encode types that it cannot describe
            if inner := (describe_type(message) or {}).get("inner"):
                described[message.__name__] = inner
    return described


@require_safe
@gzip_page
@cache_control(no_cache=True)
def serve_picture(request: HttpRequest, slug: str, name: str) -> HttpResponseBase:
    """Serves one module of a lab's pictures. It is public, as the lab is."""
    try:
        folder = list_lab_folders()[slug][1] / "pictures"
        source = (folder / f"{name}.js").read_bytes()
    except KeyError, OSError:
        raise Http404("There is no such picture.") from None
    source = STATIC_IMPORT.sub(hash_import, source)
    response = HttpResponse(source, content_type="text/javascript; charset=utf-8")
    response["ETag"] = etag = f'"{blake2b(source, digest_size=12).hexdigest()}"'
    return get_conditional_response(request, etag=etag, response=response) or response


def hash_import(found: re.Match[bytes]) -> bytes:
    """Gives a static module the address under which the page has already loaded it."""
    try:
        return static(found[1].decode()).encode()
    except ValueError:  # there is no such file, which the browser will report
        return found[0]
