"""Undoes what a node did to the interpreter, so that its jail can serve a node of a later run.

This is for programs that change a module or a class without bad intent. It is not a guard:
`student/jail_pool.py` explains why a program gains nothing by hiding state from it.
"""

import gc
import sys
import warnings
from contextlib import contextmanager

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator

_lent: dict[object, dict[str, object]] = {}  # modules and classes, with their original attributes
_MISSING = object()


def lend[Owner](owner: Owner) -> Owner:
    """Call this before a node gets a module or a class."""
    if owner not in _lent:
        _lent[owner] = dict(vars(owner))
    return owner


@contextmanager
def restoring_interpreter() -> Iterator[None]:
    """For one life of a node. The modules that it imported first are loaded again by the next."""
    modules, finders = dict(sys.modules), list(sys.meta_path)
    with warnings.catch_warnings():
        yield
    while _lent:
        restore_attributes(*_lent.popitem())
    sys.meta_path[:] = finders
    for name in sys.modules.keys() - modules.keys():
        del sys.modules[name]
    sys.modules.update(modules)
    gc.collect()  # so that the node's finalisers do not run in the next life


def restore_attributes(owner: object, original: dict[str, object]) -> None:
    if vars(owner) == original:
        return
    for name in vars(owner).keys() - original.keys():
        delattr(owner, name)
    for name, value in original.items():
        if vars(owner).get(name, _MISSING) is not value:
            setattr(owner, name, value)
