"""The files that came with the notes, and how an address in the notes finds one."""

import posixpath
import re
from collections.abc import Mapping
from typing import Any
from unicodedata import normalize
from urllib.parse import unquote

import yaml

from labs import charsets
from lessons.content import text_limits
from lessons.conversion import separated
from lessons.conversion.refusal import Refused
from lessons.pasting import mojibake
from lessons.pasting.formats import get_suffix as get_suffix
from lessons.pasting.report import Report

SETTINGS = (
    "mkdocs.yml",
    "mkdocs.yaml",
    "_quarto.yml",
    "_quarto.yaml",
    "_config.yml",
    "_toc.yml",
    "_config.yaml",
    "myst.yml",
)
NO_SETTINGS = "The site's settings are not valid YAML, so check the pages and their order."
REMOTE = re.compile(r"(?:https?:)?//", re.IGNORECASE)
# Our own markers and placeholders, and what cannot be stored.
RESERVED = re.compile(
    "[\0\ufeff\ud800-\udfff\ue000-\ue003]|&#(?:x0*e00[0-3]|0*5734[4-7]);?", re.IGNORECASE
)


class Folder:
    def __init__(self, files: Mapping[str, bytes], report: Report) -> None:
        self.report = report
        self.root, self.files = split_root({repair_path(path): one for path, one in files.items()})
        self.paths = {path.casefold(): path for path in sorted(self.files, key=len)}
        self.used: set[str] = set()  # as a picture, an attachment or a part of another file
        self.withheld: set[str] = set()  # so that no page can include them or link to them
        self.has_book = any(map(self.find, ("_toc.yml", "myst.yml", "conf.py")))  # in MyST
        self.is_vault = False  # of Obsidian
        self.settings: dict[str, Any] = {}  # of the program that made a site of the notes
        self.has_unreadable_settings = False
        self.site = ""  # the folder with the sources of that site
        for name in SETTINGS:
            if path := self.find(name):
                if (settings := load_yaml(self.read(path))) is None:
                    report.add(NO_SETTINGS, path)
                    self.has_unreadable_settings = True
                self.settings |= settings or {}
                self.site = posixpath.dirname(path)
        if "site_name" in self.settings:
            self.site = self.find_docs()
        named = self.settings.get("collections")
        names = named if isinstance(named, dict | list) else ()
        self.collections = {f"_{name}" for name in ("posts", *names)}  # of Jekyll
        for path in self.files:  # which serves them without the underscore
            parts = (part[1:] if part in self.collections else part for part in path.split("/"))
            self.paths.setdefault("/".join(parts).casefold(), path)

    def find_docs(self) -> str:
        """Returns MkDocs's folder, which may have been moved or packed with its settings."""
        named = str(self.settings.get("docs_dir") or "docs")
        docs = posixpath.normpath(posixpath.join(self.site, named))
        return docs if any(path.startswith(f"{docs}/") for path in self.files) else self.site

    def locate_in_site(self, path: str) -> str | None:
        """Returns the path as the site's settings write it, or None if it is outside the site."""
        prefix = posixpath.join(self.site, "")
        return path.removeprefix(prefix) if path.startswith(prefix) else None

    def find(self, address: str, origin: str = "") -> str | None:
        """Looks beside the file `origin`, and then for the longest ending of the address, because
        sites serve files under a prefix, and Obsidian names them without their folder.
        """
        if REMOTE.match(address):
            return None
        wanted, beside = join_paths("", address), join_paths(origin, address)
        if path := beside if beside in self.files else self.paths.get(beside.casefold()):
            return path
        ending = "/" + re.sub(r"^(?:\.{0,2}/)+", "", wanted.casefold())
        longer = (path for key, path in self.paths.items() if f"/{key}".endswith(ending))
        shorter = (
            path
            for key, path in reversed(self.paths.items())
            if ending.endswith(f"/{key}") and not re.fullmatch(r"(index|readme)\.\w+", key)
        )
        return next(longer, None) or next(shorter, None)

    def embed(self, data: bytes) -> str:
        """Returns a path for a picture that was stored within a text."""
        path = f"embedded-{len(self.files)}/picture"
        self.files[path], self.paths[path] = data, path
        self.used.add(path)
        return f"/{path}"

    def read(self, path: str) -> str:
        """Raises Refused."""
        label = path if len(self.files) > 1 else ""
        try:
            text, guess = charsets.decode(self.files[path])
        except charsets.Undecodable as error:
            raise Refused(f"{label}: {error} Save it as UTF-8.".removeprefix(": ")) from None
        text = separated.remove_colours(text)
        text, repairs = mojibake.repair_text(text_limits.LINE_END.sub("\n", text))
        for remark in [*(guess.notes if guess else ()), *repairs]:
            self.report.add(remark, label)
        return clean_text(text)


def join_paths(origin: str, address: str) -> str:
    """Returns the path that an address in the file `origin` stands for."""
    relative = normalize("NFC", unquote(address)).replace("\\", "/").strip()
    return posixpath.normpath(posixpath.join(posixpath.dirname(origin), relative))


def clean_text(text: str) -> str:
    return normalize("NFC", RESERVED.sub("", text)).replace("\xa0", " ")


def repair_path(path: str) -> str:
    """Windows may write backslashes."""
    return posixpath.normpath(clean_text(path).replace("\\", "/")).lstrip("/")


def split_root(files: dict[str, bytes]) -> tuple[str, dict[str, bytes]]:
    """Packing a folder puts its name before every path."""
    root = posixpath.commonpath([posixpath.dirname(path) for path in files] or [""])
    return root, {path.removeprefix(f"{root}/"): data for path, data in files.items()}


def load_yaml(text: str) -> dict[str, Any] | None:
    """Every value stays a string, and tags such as MkDocs's `!!python/name:` are ignored."""
    try:
        data = yaml.load(text, yaml.BaseLoader) or {}  # noqa: S506 - it builds no objects
    except yaml.YAMLError, RecursionError, ValueError:
        return None
    return {key.lower(): value for key, value in data.items()} if isinstance(data, dict) else None
