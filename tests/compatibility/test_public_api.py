"""Every name on the page of the Python API exists, and accepts the calls that the page shows."""

import inspect
import re
from annotationlib import Format
from importlib import import_module
from inspect import Parameter
from pathlib import Path

import pytest

from labs import catalog

ROOT = Path(__file__).parents[2]
PAGE = (ROOT / "docs/extending/api.md").read_text(encoding="utf-8")
BY_POSITION = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)


def read_api():
    """For each module its names, with their parameters or ""."""
    listing = "".join(re.findall(r"^```\n(.*?)^```", PAGE, re.S | re.M))
    _, *sections = re.split(r"^(\S+)\n", listing, flags=re.M)
    return {
        module: dict(re.findall(r"([\w.]+)(\([^)]*\))?", names))
        for module, names in zip(sections[::2], sections[1::2], strict=True)
    }


API = read_api()


def parse_signature(text):
    return inspect.signature(eval(f"lambda {' '.join(text[1:-1].split())}: None"))


def find_breaks(promised, actual):
    """The parameters for which a call that fits `promised` would fail or change its meaning."""
    old, new = promised.parameters, actual.parameters
    positions = [name for name in new if new[name].kind in BY_POSITION]
    breaks = []
    for position, (name, parameter) in enumerate(old.items()):
        if parameter.kind in VARIADIC:
            is_kept = any(other.kind == parameter.kind for other in new.values())
            is_kept &= parameter.kind == Parameter.VAR_KEYWORD or len(positions) == position
        else:
            is_kept = (
                name in new
                and new[name].kind in (parameter.kind, Parameter.POSITIONAL_OR_KEYWORD)
                and (parameter.kind not in BY_POSITION or positions.index(name) == position)
                and (is_required(parameter) or not is_required(new[name]))
            )
        if not is_kept:
            breaks.append(name)
    return breaks + [name for name in new if name not in old and is_required(new[name])]


def is_required(parameter):
    return parameter.default is Parameter.empty and parameter.kind not in VARIADIC


def check_name(module, name, parameters):
    """What is wrong with one entry of the page; empty if nothing is."""
    owner_name, _, member = name.rpartition(".")
    owner = getattr(module, owner_name) if owner_name else module
    if not hasattr(owner, member):
        is_attribute = owner_name and member in inspect.get_annotations(owner, format=Format.STRING)
        return [] if is_attribute else ["missing"]
    if not parameters:
        return []
    actual = inspect.signature(getattr(owner, member), annotation_format=Format.STRING)
    without_self = [value for key, value in actual.parameters.items() if key != "self"]
    return find_breaks(parse_signature(parameters), actual.replace(parameters=without_self))


@pytest.mark.filterwarnings("error::DeprecationWarning")
def test_every_listed_name_accepts_its_listed_calls():
    problems = {
        f"{module}.{name}": check_name(import_module(module), name, parameters)
        for module, names in API.items()
        for name, parameters in names.items()
    }
    assert len(problems) > 400
    assert {name: found for name, found in problems.items() if found} == {}


def test_every_built_in_lab_offers_its_definition():
    assert all(
        import_module(f"labs.catalog.{slug.replace('-', '_')}").LAB for slug in catalog.slugs()
    )


def test_the_examples_and_the_starter_lab_import_only_listed_names():
    files = [*ROOT.glob("docs/extending/*.md"), *ROOT.glob("labs/starter/**/*.py")]
    text = "\n".join(file.read_text(encoding="utf-8") for file in files)
    imports = re.findall(r"^from ((?:labs|lessons|academy)[\w.]*) import ([\w, ]+)$", text, re.M)
    unlisted = {
        f"{module}.{name}"
        for module, names in imports
        for name in names.split(", ")
        if name not in API.get(module, ())
        and f"{module}.{name}" not in API
        and not module.startswith(("labs.catalog.", "labs.starter"))  # the example's own lab
    }
    assert imports and unlisted == set()


@pytest.mark.parametrize(
    ("actual", "breaks"),
    [
        ("(a, b=..., c=..., *, d, e=...)", []),
        ("(a, b, *, d)", ["b"]),
        ("(a, c=..., b=..., *, d)", ["b"]),
        ("(a, *, b=..., d)", ["b"]),
        ("(x, b=..., *, d)", ["a", "x"]),
        ("(a, /, b=..., *, d)", ["a"]),
        ("(a, b=..., *, d, e)", ["e"]),
    ],
)
def test_only_added_optional_parameters_are_compatible(actual, breaks):
    assert find_breaks(parse_signature("(a, b=..., *, d)"), parse_signature(actual)) == breaks
