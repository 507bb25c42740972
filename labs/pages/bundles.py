"""Joins the static files that every figure needs into one script and one style sheet.

Over HTTP/1.1 a browser fetches six files at a time, so fifty small modules cost nine round trips
(tests/browser/bench_figure.py measures it). `collectstatic` writes the bundles. An import map
then points each of these modules at the script, so the modules outside it stay unchanged and
share its state. Without the bundles, as in development, a page loads the single files.
"""

import re
from collections.abc import Callable
from functools import cache
from posixpath import dirname, relpath

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage

from labs.pages.panels import FIGURE, IMPORT, resolve_import, with_imports
from labs.pages.pictures import DRAWING

SCRIPT, SHEET = "player/figure.bundle.js", "css/player.bundle.css"
SHEETS = tuple(
    f"css/{name}.css" for name in ("player", "figure", "panels", "pending", "charts", "seed-sweep")
)
# Besides what the entry point imports: what nearly every picture and every guide does.
SHARED = (
    DRAWING,
    "js/guide/guide.js",
    "js/guide/strip.js",
)
# Pages name the entry point in `src`, which no import map changes. And a module may run the bundle
# while the page is still being parsed, when <lab-run> must not be defined yet.
OUTSIDE = (FIGURE, "player/element.js")
NAMED_IMPORT = re.compile(r'^(import|export) (?:\{([^}]*)\} from )?"(\.[^"]+)";$', re.MULTILINE)
DECLARATION = re.compile(r"^export ((?:async )?(?:function\*?|class|const) (\w+))", re.MULTILINE)
DYNAMIC_IMPORT = re.compile(r'\bimport\("(\.[^"]+)"\)')
UNSUPPORTED = re.compile(r"^(?:import|export|await)\b.*|\bimport\.meta\b", re.MULTILINE)
Read = Callable[[str], str]  # the text of a static file


class BundleError(ValueError):
    """A module is written in a way that cannot be bundled."""


@cache
def list_modules() -> frozenset[str]:
    """The modules in the script."""
    needed = frozenset(name for entry in (FIGURE, *SHARED) for name in with_imports(entry))
    return needed - set(OUTSIDE)


def are_served() -> bool:
    return not settings.DEBUG and SCRIPT in getattr(staticfiles_storage, "hashed_files", ())


def drop_bundled(modules: list[str]) -> list[str]:
    """Those that a page with the import map still has to fetch."""
    return [name for name in modules if name not in list_modules()] if are_served() else modules


def build_bundles(read: Read) -> dict[str, str]:
    return {
        SCRIPT: join_modules(sorted(list_modules()), read),
        SHEET: "\n".join(map(read, SHEETS)),
    }


def join_modules(entries: list[str], read: Read) -> str:
    """One module with the exports of all. Each keeps a scope of its own, after those it imports."""
    wrapped: dict[str, str] = {}
    exporters: dict[str, str] = {}

    def add(name: str, importers: tuple[str, ...] = ()) -> None:
        if name in importers:
            raise BundleError(f"{name} imports itself, through {importers[-1]}.")
        if name in wrapped:
            return
        source = read(name)
        for path in IMPORT.findall(source):
            add(resolve_import(name, path), (*importers, name))
        wrapped[name], declared = wrap_module(name, source)
        for export in declared:
            if exporters.setdefault(export, name) != name:
                raise BundleError(f"{exporters[export]} and {name} both export {export}.")

    for entry in entries:
        add(entry)
    # The prefix keeps an export from hiding a global of the same name from the other modules.
    exports = (
        f'const ${export} = $["{name}"].{export}; export {{ ${export} as {export} }};'
        for export, name in exporters.items()
    )
    return "\n".join(["const $ = {};", *wrapped.values(), *exports])


def wrap_module(name: str, source: str) -> tuple[str, list[str]]:
    """A statement that runs the module, and the names that it declares and exports."""
    declared = [found[2] for found in DECLARATION.finditer(source)]
    members = list(declared)

    def link(statement: re.Match[str]) -> str:
        keyword, names, path = statement.groups()
        module = f'$["{resolve_import(name, path)}"]'
        if keyword == "import":
            return f"const {{{names.replace(' as ', ': ')}}} = {module};" if names else ""
        if " as " in names:
            return statement[0]
        members.extend(f"{export}: {module}.{export}" for export in re.findall(r"\w+", names))
        return ""

    body = DECLARATION.sub(r"\1", NAMED_IMPORT.sub(link, source))
    if left := UNSUPPORTED.search(body):
        raise BundleError(f"{name} has {left[0]!r}. Use named imports, and export declarations.")
    body = DYNAMIC_IMPORT.sub(
        lambda found: f'import("./{relpath(resolve_import(name, found[1]), dirname(SCRIPT))}")',
        body,
    )
    return f'$["{name}"] = (() => {{\n{body}return {{ {", ".join(members)} }};\n}})();', declared
