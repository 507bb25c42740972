"""A pytest plug-in that keeps only some cases of a file, such as those of one lab."""

import re

import pytest

from academy.operations.testing.pytest_tiers import IN_ANY_TIER


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--cases",
        action="append",
        default=[],
        metavar="FILE=NAME",
        help="of this file, run only the cases whose id contains the name",
    )
    parser.addoption(
        "--full-cases",
        action="append",
        default=[],
        metavar="FILE=NAME",
        help="run these cases even if they are in the full tier; without a name, all of the file",
    )


def is_case_of(node_id: str, name: str) -> bool:
    """The folder request_path has the lab request-path, and lesson 8.1 is not lesson 8.10."""
    case = node_id.partition("[")[2].replace("_", "-")
    return bool(re.search(rf"(?<![\w.]){re.escape(name.replace('_', '-'))}(?!\w)", case))


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    cases = [option.split("=", 1) for option in config.option.cases]

    def is_wanted(item: pytest.Item) -> bool:
        names = [name for file, name in cases if item.nodeid.startswith(f"{file}::")]
        return not names or any(is_case_of(item.nodeid, name) for name in names)

    config.hook.pytest_deselected(items=[item for item in items if not is_wanted(item)])
    items[:] = filter(is_wanted, items)
    for file, name in (option.split("=", 1) for option in config.option.full_cases):
        for item in items:
            if item.nodeid.startswith(f"{file}::") and (not name or is_case_of(item.nodeid, name)):
                item.stash[IN_ANY_TIER] = True
