"""Keeps outside labs working that import from the built-in labs as these were in 0.1.2.

The archived source of those labs runs on the current engine, as the package `FORMER`, so the
built-in labs need no second declarations. A module or name that is gone comes from there. The old
and the new declarations of one lab do not fit together, so an outside lab that needs a former name,
or that fails without them, is imported again with all such imports redirected.

This file is archived with outside labs, and then runs under another package name.
"""

from __future__ import annotations

import re
import sys
import warnings
from collections.abc import Mapping, Sequence
from functools import cache, partial
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

PACKAGE = __name__.rpartition(".")[0]
FORMER = f"{PACKAGE}._50c7fcea"
LAB_IMPORT = re.compile(rf"\b{re.escape(PACKAGE)}\.(\w+)".encode())
ARCHIVE_INDEX = 6  # the last archive before the labs declared each setting once

former_names_used: list[str] = []
redirected_labs: set[str] = set()


@cache
def load_sources() -> Mapping[str, bytes]:
    """Return the archived modules of the labs, by their paths in the catalogue."""
    # By name, because an archive does not contain the package that reads archives.
    releases = import_module("labs.releases")
    root = PACKAGE.partition(".")[0].encode()
    return {
        file.removeprefix("catalog/"): releases.release.LABS.sub(root, source)
        for file, source in releases.shipped()[ARCHIVE_INDEX].files().items()
        if file.startswith("catalog/") and file.endswith(".py")
    } | {"__init__.py": b""}


def find_file(module: str) -> str | None:
    """Return the archived file of a module, given its current or its former name."""
    parts = module.removeprefix(FORMER).removeprefix(PACKAGE).split(".")[1:]
    files = ("/".join(parts) + ".py", "/".join([*parts, "__init__.py"]))
    return next((file for file in files if file in load_sources()), None)


def redirect_imports(source: bytes) -> bytes:
    def redirect(found: re.Match[bytes]) -> bytes:
        lab = found[1].decode()
        return f"{FORMER}.{lab}".encode() if f"{lab}/__init__.py" in load_sources() else found[0]

    return LAB_IMPORT.sub(redirect, source)


def find_former_name(module: str, name: str) -> Any:
    """The `__getattr__` of a lab's module."""
    file = None if name.startswith("_") else find_file(module)
    if file and re.search(rf"\b{re.escape(name)}\b".encode(), load_sources()[file]):
        former = import_module(module.replace(PACKAGE, FORMER, 1))
        if hasattr(former, name):
            former_names_used.append(name)
            text = f"The built-in lab no longer has {module}.{name}. Copy it into your own lab."
            warnings.warn(text, DeprecationWarning, stacklevel=2)
            return getattr(former, name)
    raise AttributeError(f"module {module!r} has no attribute {name!r}")


class LabModule(SourceFileLoader):
    def get_code(self, name: str) -> CodeType | None:
        if name.split(".")[2] in redirected_labs:
            return self.source_to_code(redirect_imports(self.get_data(self.path)), self.path)
        return super().get_code(name)

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        if not self.is_package(self.name):
            vars(module).setdefault("__getattr__", partial(find_former_name, self.name))


class LabPackage(LabModule):
    def exec_module(self, module: ModuleType) -> None:
        used = len(former_names_used)
        try:
            super().exec_module(module)
        except Exception:
            if not self.retry_with_former_labs(module):
                raise
        else:
            if len(former_names_used) > used and not self.retry_with_former_labs(module):
                super().exec_module(module)

    def retry_with_former_labs(self, module: ModuleType) -> bool:
        """Return whether that worked. If not, the caller's own error is the one to report."""
        if find_file(self.name):  # a built-in lab
            return False
        lab = self.name.rpartition(".")[2]
        forget_submodules(module)
        redirected_labs.add(lab)
        try:
            super().exec_module(module)
        except Exception:
            redirected_labs.remove(lab)
            forget_submodules(module)
        return lab in redirected_labs


def forget_submodules(package: ModuleType) -> None:
    for name in [name for name in sys.modules if name.startswith(f"{package.__name__}.")]:
        del sys.modules[name]
        vars(package).pop(name.split(".")[3], None)


class RemovedModule(Loader):
    def exec_module(self, module: ModuleType) -> None:
        vars(module)["__getattr__"] = partial(find_former_name, module.__name__)


class ArchivedModule(Loader):
    def exec_module(self, module: ModuleType) -> None:
        file = find_file(module.__name__)
        assert file is not None
        module.__file__ = str(Path(__file__).parent / file)  # a lab reads its brief from there
        source = redirect_imports(load_sources()[file])
        exec(compile(source, f"<archived {file}>", "exec"), vars(module))  # noqa: S102


class FormerNames(MetaPathFinder):
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if f"{name}.".startswith(f"{FORMER}.") and (file := find_file(name)):
            return ModuleSpec(name, ArchivedModule(), is_package=file.endswith("__init__.py"))
        if not name.startswith(f"{PACKAGE}."):
            return None
        spec, is_inner = PathFinder.find_spec(name, path), name.count(".") > 2
        if spec is None:
            return ModuleSpec(name, RemovedModule()) if is_inner and find_file(name) else None
        if isinstance(spec.loader, SourceFileLoader) and (is_inner or spec.parent == name):
            spec.loader = (LabModule if is_inner else LabPackage)(name, spec.loader.path)
        return spec


def install() -> None:
    sys.meta_path.insert(sys.meta_path.index(PathFinder), FormerNames())
