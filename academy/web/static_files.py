"""Static files under hashed names, with the imports inside JavaScript modules rewritten to them."""

import posixpath
import re
from collections.abc import Iterable, Iterator
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from django.contrib.staticfiles.apps import StaticFilesConfig
from django.contrib.staticfiles.finders import BaseFinder
from django.contrib.staticfiles.storage import HashedFilesMixin
from django.core.files.base import ContentFile
from django.core.files.storage import FileSystemStorage
from whitenoise.storage import CompressedManifestStaticFilesStorage

import labs

_, ANYWHERE = HashedFilesMixin._js_module_import_aggregation_patterns  # type: ignore[attr-defined]
# Django's pattern would take the word "export" in a comment for the start of the next import
# statement, and hash that file's name twice. It would also search the rest of the file after each
# exported declaration. From Django 6.1 on, an entry has a third part.
IMPORTS = tuple(
    (pattern.replace("(?P<matched>export", r"(?m)^(?P<matched>export(?=\s*[{*])"), *rest)
    for pattern, *rest in ANYWHERE
)
MODULE_FOLDERS = ("js/", "labs/", "player/", "studio/")
NAMED_MODULE = re.compile(r"""["']((?:\.\.?|/static)/[^"']+\.js)["']""")
LABS = Path(labs.__file__).parent
PICTURE = re.compile(r"labs/((?:catalog/[\w-]+|real/systems(?:/\w+)+)/pictures/[\w-]+\.js)")
# package -> the directory in it, and patterns for the files of it that are served
PACKAGES = {
    "plotly": ("package_data", ("plotly.min.js",)),
    "django_prose_editor": ("static/django_prose_editor", ("editor.js",)),
    "django_ace": (
        "static/django_ace/ace",
        (
            *("ace.js", "ext-searchbox.js", "ext-language_tools.js", "mode-python.js"),
            *("css/ace.css", "css/main-*"),
        ),
    ),
}


class StaticFiles(StaticFilesConfig):
    """Without htmx's extensions: none is used, and the types in their comments read as imports of
    files that are not there.
    """

    ignore_patterns = [*StaticFilesConfig.ignore_patterns, "django_htmx/ext/*"]


class StaticStorage(CompressedManifestStaticFilesStorage):
    """Imports are looked for in our own modules alone. The script of a package has none, and some
    megabytes of it would take seconds.
    """

    max_post_process_passes = 20  # a pass may resolve only one level of imports
    patterns = (
        *(pattern for pattern in HashedFilesMixin.patterns if pattern[0] == "*.css"),
        *((f"{folder}*.js", IMPORTS) for folder in MODULE_FOLDERS),
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.urls: dict[tuple[str | None, bool], str] = {}

    def url(self, name: str | None, force: bool = False) -> str:
        """Cached, because a page names dozens of files and the manifest is read only once."""
        if (name, force) not in self.urls:
            self.urls[name, force] = super().url(name, force)
        return self.urls[name, force]

    def post_process(self, paths: dict[str, Any], *args: Any, **options: Any) -> Iterator[Any]:
        """Adds the bundles, which are then hashed and compressed like the other files."""
        from labs.pages import bundles  # this module is imported before the apps are ready

        def read(name: str) -> str:
            storage, path = paths[name]
            with storage.open(path) as file:
                return str(file.read().decode())

        if bundles.SHEETS[0] in paths and not options.get("dry_run"):
            for name, text in bundles.build_bundles(read).items():
                self.delete(name)
                paths[self.save(name, ContentFile(text.encode()))] = (self, name)
        yield from super().post_process(paths, *args, **options)

    def _post_process(self, paths: dict[str, Any], *others: Any) -> Iterator[Any]:
        """In this order two passes are enough; in Django's, each level of imports takes one."""
        for name in imported_first(paths):
            yield from super()._post_process({name: paths[name]}, *others)

    def create_compressor(self, **options: Any) -> Any:
        """Brotli is there for the fonts. On every script, it would slow down the first start."""
        return super().create_compressor(**options, use_brotli=False)


def imported_first(paths: dict[str, Any]) -> list[str]:
    """The names of static files, each of our modules after those that it names."""
    seen: set[str] = set()
    order: list[str] = []

    def visit(name: str) -> None:
        if name in seen or name not in paths:
            return
        seen.add(name)
        if name.startswith(MODULE_FOLDERS) and name.endswith(".js"):
            storage, path = paths[name]
            with storage.open(path) as file:
                source = file.read().decode(errors="replace")
            for named in NAMED_MODULE.findall(source):
                resolved = posixpath.normpath(posixpath.join(posixpath.dirname(name), named))
                visit(resolved.removeprefix("/static/"))
        order.append(name)

    for name in paths:
        visit(name)
    return order


class PackageFinder(BaseFinder):
    """Single files out of Python packages that are no Django apps: `plotly/plotly.min.js`."""

    def find(self, path: str, find_all: bool = False, **options: Any) -> Any:
        package, _, name = path.partition("/")
        if package not in PACKAGES or name not in served(package):
            return []
        found = str(folder_of(package) / name)
        return [found] if find_all else found

    def list(
        self, ignore_patterns: Iterable[str] | None
    ) -> Iterator[tuple[str, FileSystemStorage]]:
        for package in PACKAGES:
            storage = FileSystemStorage(location=folder_of(package))
            storage.prefix = package  # type: ignore[attr-defined]
            yield from ((name, storage) for name in served(package))

    def check(self, **kwargs: Any) -> Any:
        return []


class PictureFinder(BaseFinder):
    """The pictures of the project's labs, such as `labs/catalog/raft/pictures/election.js`, and no
    other file of their folders.
    """

    def find(self, path: str, find_all: bool = False, **options: Any) -> Any:
        picture = PICTURE.fullmatch(path)
        if not picture or not (LABS / picture[1]).is_file():
            return []
        found = str(LABS / picture[1])
        return [found] if find_all else found

    def list(
        self, ignore_patterns: Iterable[str] | None
    ) -> Iterator[tuple[str, FileSystemStorage]]:
        storage = FileSystemStorage(location=LABS.parent)
        for pattern in ("catalog/*/pictures/*.js", "real/systems/**/pictures/*.js"):
            names = sorted(path.relative_to(LABS.parent).as_posix() for path in LABS.glob(pattern))
            yield from ((name, storage) for name in names if PICTURE.fullmatch(name))

    def check(self, **kwargs: Any) -> Any:
        return []


@cache
def served(package: str) -> list[str]:
    folder = folder_of(package)
    found = (path for pattern in PACKAGES[package][1] for path in folder.glob(pattern))
    return sorted(path.relative_to(folder).as_posix() for path in found)


def folder_of(package: str) -> Path:
    """Where a package keeps its files, found without importing it."""
    spec = find_spec(package)
    assert spec is not None
    assert spec.submodule_search_locations
    return Path(spec.submodule_search_locations[0]) / PACKAGES[package][0]
