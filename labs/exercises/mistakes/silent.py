"""Finds mistakes that raise nothing at their line, such as a reply that is returned and not sent.

Wrong advice is worse than none, so a check either needs its symptom in the verdict, or looks for
something that no working node does. The source is only parsed, and only if it is short.
"""

import ast
import re
import warnings
from collections.abc import Iterable, Iterator, Sequence
from difflib import get_close_matches
from itertools import chain

from labs.exercises.clients import Function

SOURCE_CHARACTERS_MAX = 20_000
Definition = ast.FunctionDef | ast.AsyncFunctionDef
Note = tuple[int, str]  # a line, and the advice for it
NOTHING = (0, "")


def find_silent_mistake(functions: Sequence[Function], source: str, failure: str) -> Note:
    if len(source) > SOURCE_CHARACTERS_MAX:
        return NOTHING
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(source)
    except SyntaxError, ValueError, RecursionError, MemoryError:
        return NOTHING
    definitions = [statement for statement in tree.body if isinstance(statement, Definition)]
    notes = chain(
        check_parameters(definitions, failure),
        check_registration(tree, functions, failure),
        *(check_handlers(definitions, function, failure) for function in functions),
        check_waiting(tree, failure),
        check_globals(tree, definitions),
    )
    return next(notes, NOTHING)


def list_calls(tree: ast.AST, *methods: str) -> Iterator[ast.Call]:
    for part in ast.walk(tree):
        match part:
            case ast.Call(func=ast.Attribute(attr=method)) if method in methods:
                yield part


def read_handled_type(expression: ast.expr) -> str:
    """The "echo" of `node.on("echo")`, and "" for anything else."""
    match expression:
        case ast.Call(func=ast.Attribute(attr="on"), args=[ast.Constant(value=str(name))]):
            return name
    return ""


def check_parameters(definitions: Sequence[Definition], failure: str) -> Iterator[Note]:
    """The library makes these calls, so their tracebacks have no line of the student's."""
    for definition in definitions:
        name, line = definition.name, definition.lineno
        if f"TypeError: {name}() " not in failure:
            continue
        if any(map(read_handled_type, definition.decorator_list)):
            yield line, f"A handler has exactly one parameter, the message: def {name}(msg):"
        else:
            yield line, "A timer passes no message, only the arguments that node.after was given."


def check_registration(
    tree: ast.Module, functions: Sequence[Function], failure: str
) -> Iterator[Note]:
    if not (unhandled := re.search(r'no function has @node\.on\("(\w+)"\)', failure)):
        return
    wanted = unhandled[1]
    decorator = f'@node.on("{wanted}")'
    for statement in tree.body:
        if isinstance(statement, ast.Expr) and read_handled_type(statement.value) == wanted:
            yield statement.lineno, f"The @ is missing, so no handler is registered: {decorator}"
    for statement in tree.body:
        if not isinstance(statement, Definition):
            continue
        if statement.name == wanted and not statement.decorator_list:
            yield statement.lineno, f"No message reaches this function. Put {decorator} above it."
        for expression in statement.decorator_list:
            name = read_handled_type(expression)
            is_known = any(function.name == name for function in functions)
            is_meant = statement.name == wanted or get_close_matches(
                name.lower(), [wanted], 1, 0.75
            )
            if name and is_meant and not is_known:
                yield expression.lineno, f"The type must match the request's exactly: {decorator}"


def check_handlers(
    definitions: Sequence[Definition], function: Function, failure: str
) -> Iterator[Note]:
    handlers = [
        definition
        for definition in definitions
        if function.name in map(read_handled_type, definition.decorator_list)
    ]
    if not handlers or not (handler := handlers[-1]).args.args:
        return
    if len(handlers) > 1:
        text = (
            f"This handler replaces the one in line {handlers[-2].lineno}. Keep only one of them."
        )
        yield handler.lineno, text
    if f"sent {function.name}" in failure and "got no reply" in failure:
        yield from check_silence(handler, function)
    for reply in list_calls(handler, "reply"):
        yield from check_reply(reply, function, failure)


def may_reply(handler: Definition) -> bool:
    """Whether it replies, or hands its message to other code that may."""
    message, uses = handler.args.args[0].arg, 0
    for part in ast.walk(handler):  # counts the uses that neither read, return nor print it
        match part:
            case ast.Name(id=name) if name == message:
                uses += 1
            case (
                ast.Attribute(value=ast.Name(id=name))
                | ast.Subscript(value=ast.Name(id=name))
                | ast.Return(value=ast.Name(id=name))
                | ast.Call(func=ast.Name(id="print"), args=[ast.Name(id=name)])
            ) if name == message and getattr(part, "attr", "") not in ("reply", "fail"):
                uses -= 1
    return uses > 0


def check_silence(handler: Definition, function: Function) -> Iterator[Note]:
    """Explains why a client got no reply from this handler."""
    message, is_silent = handler.args.args[0].arg, not may_reply(handler)
    reply = f"{message}.reply({function.returns}{'=...' if function.returns else ''})"
    for part in ast.walk(handler):
        match part:
            case ast.Expr(ast.Attribute(attr="reply")) | ast.Assign([ast.Attribute(attr="reply")]):
                yield part.lineno, f"reply is a method, so call it: {reply}"
            case ast.Return(value=ast.expr()) if is_silent:
                yield part.lineno, f"Returning a value sends nothing. Call {reply} instead."
            case ast.Call(ast.Attribute(attr="send"), [ast.Attribute(attr="src"), *_]) if is_silent:
                text = "The client cannot match a new message to its request."
                yield part.lineno, f"{text} Call {reply} instead."
            case ast.If(test=ast.Attribute(attr=field), orelse=[]) if field in function.sends:
                if part is handler.body[-1] and any(list_calls(part, "reply")):
                    yield part.lineno, 'This skips the reply for 0, "", False, None and [].'
    if is_silent:
        yield handler.lineno, f"This handler never replies, so the client times out. Call {reply}."


def check_reply(reply: ast.Call, function: Function, failure: str) -> Iterator[Note]:
    fields = {keyword.arg: keyword.value for keyword in reply.keywords}
    line, wanted, reply_type = reply.lineno, function.returns, f"{function.name}_ok"
    if f'{reply_type} without the field "{wanted}"' in failure and not {wanted, None} & set(fields):
        yield line, f"The client looks for the field {wanted}, so pass it as {wanted}=..."
    if f", not {reply_type}" in failure and {"type", None} & set(fields):
        yield line, f"Do not pass a type. The reply then gets the right one, {reply_type}."
    match fields.get(wanted):
        case ast.Constant(value=str(text)) if text.startswith(("msg.", "{msg.")):
            yield line, "The quotes make this a fixed string. Remove them to send the value."
        case ast.Attribute(attr="body"):
            yield line, "body is a dict of all the request's fields. Send only the value asked for."
        case ast.Constant() if wanted in function.sends:
            yield line, "This always sends the same value. Read it from the request instead."
        case ast.JoinedStr() | ast.Call(func=ast.Name(id="str")) if wanted in function.sends:
            yield line, "This turns the value into a string. Send it back unchanged."


def check_waiting(tree: ast.Module, failure: str) -> Iterator[Note]:
    if hint := re.search(r"Line (\d{1,6}) calls (node\.\w+) without await", failure):
        yield int(hint[1]), f"The code goes on at once here. To wait, write await {hint[2]}(...)."
    for call in list_calls(tree, "every", "after", "sleep"):
        match call.args:
            case [ast.Constant(value=float(ms)), *_] if 0 < ms < 1:
                yield call.lineno, f"Times are in milliseconds, so {ms:g} s is {1000 * ms:g}."


def check_globals(tree: ast.Module, definitions: Sequence[Definition]) -> Iterator[Note]:
    """Finds a local variable that hides a global one, and that is never read."""
    shared = {name.id for name in list_targets(tree.body)}
    for definition in definitions:
        declared = (part.names for part in ast.walk(definition) if isinstance(part, ast.Global))
        read = (name.id for name in list_names(definition, ast.Load))
        hidden = shared.difference(["_"], read, *declared)
        for name in list_targets(ast.walk(definition)):
            if name.id in hidden:
                text = "This creates a local variable, and the one outside keeps its value."
                yield name.lineno, f"{text} Begin the function with: global {name.id}"


def list_targets(statements: Iterable[ast.AST]) -> Iterator[ast.Name]:
    for statement in statements:
        for target in statement.targets if isinstance(statement, ast.Assign) else ():
            yield from list_names(target, ast.Store)


def list_names(tree: ast.AST, use: type[ast.expr_context]) -> Iterator[ast.Name]:
    parts = ast.walk(tree)
    return (part for part in parts if isinstance(part, ast.Name) and isinstance(part.ctx, use))
