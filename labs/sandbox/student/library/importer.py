"""Lets a solution import its other files, which exist only in memory."""

from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType


class Importer:
    """A finder for `sys.meta_path`, and the loader of the modules that it finds."""

    def __init__(self, files: dict[str, CodeType], builtins: dict[str, object]) -> None:
        self.files, self.builtins = files, builtins

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        stem = name.replace(".", "/")
        is_package = any(file.startswith(f"{stem}/") for file in self.files)
        origin = f"{stem}/__init__.py" if is_package else f"{stem}.py"
        if not is_package and origin not in self.files:
            return None
        # Inheriting from importlib.abc.Loader would slow down the start of every node.
        return ModuleSpec(name, self, origin=origin, is_package=is_package)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        namespace = vars(module)
        namespace["__builtins__"] = self.builtins
        exec(self.files.get(namespace["__spec__"].origin, ""), namespace)  # noqa: S102
