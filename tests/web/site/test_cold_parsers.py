"""No request is the first to use a parser, because two threads could then fill its tables. And no
parser skips text without a sign.
"""

import json
import re
import subprocess
import sys
from importlib import import_module

from markdown_it import MarkdownIt

from academy.runtime.paths import ROOT

MAKES_PARSER = re.compile(r"\bMarkdownIt\(|\bmarkdown\.reader\(")
INSPECT = """
import importlib, json, sys
import django
from markdown_it import MarkdownIt
from mdurl import _decode, _encode

django.setup()
warm = {
    f"{module}.{name}": all(
        ruler.__cache__ is not None
        for ruler in (md.core.ruler, md.block.ruler, md.inline.ruler, md.inline.ruler2)
    )
    for module in sys.argv[1:]
    for name, md in vars(importlib.import_module(module)).items()
    if isinstance(md, MarkdownIt)
}
print(json.dumps(warm | {"mdurl": bool(_decode.decode_cache and _encode.encode_cache)}))
"""


def list_modules():
    return [
        ".".join(path.relative_to(ROOT).with_suffix("").parts)
        for package in ("academy", "labs", "lessons")
        for path in (ROOT / package).rglob("*.py")
        if "tests" not in path.relative_to(ROOT).parts and MAKES_PARSER.search(path.read_text())
    ]


def test_no_parser_loses_the_text_after_a_deep_list_without_a_sign():
    text = "".join(f"{'  ' * depth}- item\n" for depth in range(30)) + "\nThe end"
    modules = map(import_module, list_modules())
    parsers = [md for one in modules for md in vars(one).values() if isinstance(md, MarkdownIt)]
    assert len(parsers) > 5
    for parser in parsers:
        assert any(one.content == "The end" or one.type == "unread" for one in parser.parse(text))


def test_every_shared_parser_has_its_tables_once_it_is_imported():
    command = [sys.executable, "-c", INSPECT, *list_modules()]
    warm = json.loads(subprocess.check_output(command, cwd=ROOT))
    assert "lessons.content.markdown.MARKDOWN" in warm
    assert [name for name in warm if not warm[name]] == []
