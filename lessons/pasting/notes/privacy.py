"""Why a file of a folder looks as if it is not meant for readers. Each reason is a sentence for its
author, who has the last word, so a doubtful file gets one.
"""

import posixpath
import re
from collections.abc import Iterable
from fnmatch import fnmatchcase
from itertools import accumulate
from pathlib import PurePosixPath

from lessons.pasting.notes import SUFFIXES
from lessons.pasting.notes.folder import Folder, get_suffix, load_yaml
from lessons.pasting.notes.note import Note, get_text, get_value, list_strings

DRAFT = "It is marked as a draft or as private."
NAMED = "Its name suggests solutions, an exam or private material."
EXCLUDED = "Your site's settings exclude it."
UNDERSCORE = "Its name or its folder's name begins with an underscore."
NO_PAGE = "It is a template, a menu or a file about the project."
UNLISTED = "Your site's navigation omits it."

UNPUBLISHED = {
    **dict.fromkeys(("draft", "private", "hidden", "unlisted", "headless"), ("true", "yes")),
    **dict.fromkeys(("published", "publish", "dg-publish"), ("false", "no")),
    **dict.fromkeys(("status", "visibility"), ("draft", "private", "hidden")),
    **dict.fromkeys(("build.render", "_build.render"), ("never", "false")),
}
# "Private" and "secret" count only as a name's last word, because of "private keys".
PRIVATE_NAME = re.compile(
    r"\b(?:solutions?|solns?|sols?|answers?|answerkeys?|exams?|midterms?|drafts?|rubrics?"
    r"|mark(?:ing)? scheme|(?:speaker|instructor|teacher|staff) (?:notes|guide|only)"
    r"|(?:muster)?l(?:ö|oe)sung(?:en)?|klausur(?:en)?|corrig[ée]s?|ex[aá]men(?:e?s)?"
    r"|soluci[oó]n(?:es)?|respuestas|gabaritos?|solu[cç](?:[aã]o|[oõ]es))\b"
    r"|\b(?:private|unpublished|wip)$|^(?:secrets?|hidden|internal)$|答案|解答"
)
PRIVATE_FOLDER = re.compile(r"(?:^|/)(?:staff|instructors?|teachers?|tas)/", re.IGNORECASE)
PRIVATE_TITLE = re.compile(
    r"(?:^|[:(–—-] ?)(?:(?:sample|model) )?(?:solutions?|answers|answer key)(?:\)?$|:| to | for )",
    re.IGNORECASE,
)
MACHINERY = re.compile(
    r"(?:^|/)(?:_includes|_layouts|_extensions|_?templates|archetypes)/|\.excalidraw\.md$"
    r"|^(?:licen[cs]e|contributing|changelog|code_of_conduct|404)\.\w+$"
    r"|(?:^|/)_(?:sidebar|navbar|footer)\.\w+$|(?-i:(?:^|/)SUMMARY\.md$)",
    re.IGNORECASE,
)
# Of MkDocs, Quarto, Jupyter Book and MyST.
EXCLUDING = ("exclude_docs", "draft_docs", "website.drafts", "exclude_patterns", "project.exclude")


def judge_content(note: Note, title: str = "") -> str:
    """Returns a reason that holds however the file is used, or ""."""
    if any(note.get_property(key).lower() in values for key, values in UNPUBLISHED.items()):
        return DRAFT
    return NAMED if has_private_name(note.path) or PRIVATE_TITLE.search(title) else ""


def judge_place(path: str, folder: Folder) -> str:
    """Returns a reason why a site would make no page of the file, or ""."""
    if MACHINERY.search(path):
        return NO_PAGE
    if is_excluded(path, folder):
        return EXCLUDED
    *parents, name = path.split("/")
    shown = {*folder.collections, *list_strings(folder.settings.get("include"))}
    is_partial = folder.settings or get_suffix(path) in (".qmd", ".mdx")
    names = [*parents, name] if is_partial and not name.startswith("_index.") else parents
    return UNDERSCORE if any(one.startswith("_") and one not in shown for one in names) else ""


def has_private_name(path: str) -> bool:
    names = (
        " ".join(re.findall(r"[^\W\d_]+", re.sub("(?<=[a-z])(?=[A-Z])", " ", name))).lower()
        for name in posixpath.splitext(path)[0].split("/")
    )
    return bool(PRIVATE_FOLDER.search(path)) or any(map(PRIVATE_NAME.search, names))


def is_excluded(path: str, folder: Folder) -> bool:
    """By the settings of the program that made a site of the notes."""
    settings, inner = folder.settings, folder.locate_in_site(path)
    if inner is None:
        return "site_name" in settings  # MkDocs reads only one folder
    rendered = list_strings(get_value(settings, "project.render"))
    is_selective = any(not one.startswith("!") for one in rendered)
    if is_selective and get_suffix(path) in SUFFIXES and not matches(inner, rendered):
        return True
    groups = [list_strings(get_value(settings, key)) for key in EXCLUDING]
    groups += [[one[1:] for one in rendered if one.startswith("!")], list_jekyll_patterns(folder)]
    groups += [
        list_strings(get_value(plugin, "exclude.glob")) for plugin in list_items(folder, "plugins")
    ]
    return any(matches(inner, group) for group in groups) or is_in_draft_folder(path, folder)


def list_items(folder: Folder, key: str) -> list[object]:
    value = folder.settings.get(key)
    return value if isinstance(value, list) else [value]


def list_jekyll_patterns(folder: Folder) -> list[str]:
    paths = list_strings(folder.settings.get("exclude")) + [
        get_text(default, "scope.path") or f"_{get_text(default, 'scope.type')}"
        for default in list_items(folder, "defaults")
        if get_text(default, "values.published") == "false"
    ]
    return [f"/{path}" for path in paths]


def is_in_draft_folder(path: str, folder: Folder) -> bool:
    """Quarto applies a folder's `_metadata.yml` to all files in it."""
    files = (str(parent / "_metadata.yml") for parent in PurePosixPath(path).parents)
    settings = (load_yaml(folder.read(file)) for file in files if file in folder.files)
    return any(get_text(one, "draft") == "true" for one in settings)


def matches(path: str, patterns: Iterable[str]) -> bool:
    """As in `.gitignore`, where the last match decides, except that `*` also matches a slash."""
    parts, is_matched = path.split("/"), False
    starts = list(accumulate(parts, posixpath.join))
    for line in (line for pattern in patterns for line in pattern.splitlines()):
        written = re.sub(r"(?:^|\s)#.*", "", line).strip()
        glob = re.sub(r"^\./", "/", written.removeprefix("!")).rstrip("/")
        names = starts if "/" in glob else parts
        globs = (glob.lstrip("/"), glob.lstrip("/").replace("**/", ""))
        if any(fnmatchcase(name, one) for name in names for one in globs):
            is_matched = not written.startswith("!")
    return is_matched
