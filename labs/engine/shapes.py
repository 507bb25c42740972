"""Describes the arrays in a run's events to the browser, so that pictures read them by name.

A `NamedTuple` or an array-like `Struct` is sent as an array, without the names of its fields. Its
*shape* lists these names, and `static/player/figure/named.js` applies it. A shape is one of:

    {"row": [name, ...], "inner": {name: shape}}    {"list": shape}     {"tuple": [shape, ...]}
    {"tagged": {tag: shape}}                        {"dict": shape}     {"inner": {name: shape}}

A value without such arrays in it has the shape None.
"""

from typing import Any

from msgspec import inspect

Shape = dict[str, Any] | None
TAG = "type"  # the name under which a picture finds the tag of a Struct


def describe_type(annotation: Any) -> Shape:
    """Return the shape of the values of a type, such as `list[Lock]`."""
    return _describe(inspect.type_info(annotation), ())


def _describe(info: inspect.Type, enclosing: tuple[type, ...]) -> Shape:
    match info:
        case inspect.StructType() | inspect.NamedTupleType():
            return None if info.cls in enclosing else _describe_record(info, enclosing)
        case inspect.CollectionType():
            item = _describe(info.item_type, enclosing)
            return item and {"list": item}
        case inspect.DictType():
            value = _describe(info.value_type, enclosing)
            return value and {"dict": value}
        case inspect.TupleType():
            items = [_describe(item, enclosing) for item in info.item_types]
            return {"tuple": items} if any(items) else None
        case inspect.UnionType():
            return _describe_union(info, enclosing)
    return None


def _describe_record(
    info: inspect.StructType | inspect.NamedTupleType, enclosing: tuple[type, ...]
) -> Shape:
    shapes = {f.encode_name: _describe(f.type, (*enclosing, info.cls)) for f in info.fields}
    inner = {name: shape for name, shape in shapes.items() if shape}
    if isinstance(info, inspect.NamedTupleType):
        return {"row": list(shapes), "inner": inner}
    if not info.array_like:
        return {"inner": inner} if inner else None
    return {"row": list(shapes) if info.tag is None else [TAG, *shapes], "inner": inner}


def _describe_union(info: inspect.UnionType, enclosing: tuple[type, ...]) -> Shape:
    """msgspec allows several kinds of array in a union only if all are tagged Structs."""
    shapes = [(member, _describe(member, enclosing)) for member in info.types]
    found = {getattr(member, "tag", None): shape for member, shape in shapes if shape}
    return {"tagged": found} if len(found) > 1 else next(iter(found.values()), None)
