"""Writes `routes.txt` and `names.txt`. It works at commit 50c7fcea."""

import ast
import re
from collections import defaultdict
from importlib import import_module
from pathlib import Path
from types import ModuleType

from django.urls import get_resolver, resolve
from django.utils.regex_helper import normalize

from academy.runtime.paths import ROOT

SAMPLES = ("3", "6f9619ff-8b86-4d01-b42d-00c04fc964ff", "8.5", "raft")


def patterns(resolver, before=""):
    for one in resolver.url_patterns:
        regex = before + one.pattern.regex.pattern.lstrip("^")
        yield from patterns(one, regex) if hasattr(one, "url_patterns") else [(regex, one)]


def address(regex):
    template, names = normalize(regex)[0]
    groups = dict(re.findall(r"\(\?P<(\w+)>((?:[^()]|\([^()]*\))*)\)", regex))
    return "/" + template % {name: next(one for one in SAMPLES if re.fullmatch(groups[name], one)) for name in names}


named = [(regex, one) for regex, one in patterns(get_resolver()) if one.name]
routes = [address(regex) for regex, _ in named if not regex.startswith("admin/") or regex.startswith("admin/lessons/")]
assert all(resolve(one).url_name for one in routes)
Path("routes.txt").write_text("\n".join(dict.fromkeys(routes)) + "\n")

# The folders of the plug-ins, and the packages that the manual tells their authors to build on.
PLUG_INS = ("labs/catalog/*/**/*.py", "labs/exercises/*/*/*.py", "lessons/questions/types/*.py")
PACKAGES = ("labs.engine", "labs.parts", "labs.exercises", "labs.replay", "labs.sandbox.student", "lessons.")
OTHER_PLUG_INS = ("labs.exercises.track", "labs.exercises.bugs")
names = defaultdict(set)
for file in (file for pattern in PLUG_INS for file in ROOT.glob(pattern)):
    nodes, modules = list(ast.walk(ast.parse(file.read_text()))), {}
    for node in nodes:
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith(PACKAGES) and not node.module.startswith(OTHER_PLUG_INS):
            for alias in node.names:
                found = getattr(__import__(node.module, fromlist=[alias.name]), alias.name)
                if isinstance(found, ModuleType):
                    modules[alias.asname or alias.name] = found.__name__
                else:
                    names[node.module].add(alias.name)
    for node in nodes:
        if isinstance(node, ast.Attribute) and (module := modules.get(getattr(node.value, "id", ""))):
            if hasattr(import_module(module), node.attr):
                names[module].add(node.attr)
public = {module: sorted(name for name in found if not name.startswith("_")) for module, found in names.items()}
Path("names.txt").write_text("".join(" ".join([module, *public[module]]) + "\n" for module in sorted(public)))
