"""Formulas are data. Python's parser only builds their tree, and this module interprets the few
kinds of node that a formula may have. Every step is paid from a budget, and every value is limited
in size, so no formula can take long.
"""

import ast
import operator
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

from lessons.questions.variants import reals
from lessons.questions.variants.arithmetic import CONSTANTS, FUNCTIONS, LIST_MAX
from lessons.questions.variants.errors import FormulaError, TooCostly
from lessons.questions.variants.notation import Value

LENGTH_MAX = 2_000  # characters of a formula, and of a value
DEPTH_MAX = 40
CALL_STEPS = 10  # a function, a power or an irrational number takes longer than an addition
QUOTED = r"\"[^\"]*\"|'[^']*'"
SPELLINGS = {"^": "**", "\u00d7": "*", "·": "*", "÷": "/", "\u2212": "-", "≤": "<=", "≥": ">="}
SPELLINGS |= {"≠": "!=", "=": "==", "#": "?"}  # the parser would skip the rest after a #
SIGN = re.compile(rf"{QUOTED}|[<>!=]=|[{re.escape(''.join(SPELLINGS))}]")
OPERATORS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Add: reals.add,
    ast.Sub: lambda left, right: reals.add(left, -right),
    ast.Mult: operator.mul,
    ast.Div: Fraction,
    ast.FloorDiv: reals.divide_whole,
    ast.Mod: reals.take_remainder,
    ast.Pow: reals.raise_to_power,
}
COMPARISONS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.In: lambda value, values: value in values,
    ast.NotIn: lambda value, values: value not in values,
}
SIGNS: dict[type, Callable[[Any], Any]] = {
    ast.USub: operator.neg,
    ast.UAdd: operator.pos,
    ast.Not: operator.not_,
}
FAILURES: dict[type[Exception], str] = {
    ZeroDivisionError: "it divides by zero",
    ArithmeticError: "its result is undefined or too large",
    IndexError: "the list has no such position",
    ValueError: "a function is undefined for these values",
    TypeError: "a function or an operator got the wrong kind or number of values",
}
type Values = Mapping[str, Value]


@dataclass(slots=True)
class Budget:
    steps: int

    def spend(self, steps: int) -> None:
        self.steps -= steps
        if self.steps < 0:
            raise TooCostly("The formulas and conditions need too many steps.")


@dataclass(frozen=True, slots=True)
class Formula:
    text: str
    tree: ast.expr
    names: frozenset[str]  # the variables and constants that it reads

    def evaluate(self, values: Values, budget: Budget) -> Value:
        """Raises FormulaError."""
        try:
            return Evaluation(values, budget).visit(self.tree)
        except TooCostly:
            raise
        except FormulaError as error:
            reason = str(error)
        except tuple(FAILURES) as error:
            reason = next(text for kind, text in FAILURES.items() if isinstance(error, kind))
        raise FormulaError(f"The formula {self.text[:60]!r} fails, because {reason}.")


@lru_cache(maxsize=8192)
def parse_formula(text: str) -> Formula:
    """Raises FormulaError."""
    text = text.strip()
    if len(text) > LENGTH_MAX:
        raise FormulaError(f"A formula has {len(text)} characters; the limit is {LENGTH_MAX}.")
    source = SIGN.sub(lambda sign: SPELLINGS.get(sign[0], sign[0]), text).replace("\\", "\\\\")
    try:
        tree = ast.parse(source, mode="eval").body
        return Formula(text, tree, frozenset(check_node(tree, source.encode(), 0)))
    except FormulaError as error:
        raise FormulaError(f"The formula {text[:60]!r} {error}.") from None
    except SyntaxError, ValueError, ArithmeticError, RecursionError, MemoryError:
        hint = " Write a product with *, as in 2 * n." if re.search(r"\b\d+ ?[a-z(]", text) else ""
        raise FormulaError(f"The formula {text[:60]!r} cannot be read.{hint}") from None


def check_node(node: Any, source: bytes, depth: int) -> set[str]:
    """Refuses what is no formula, makes decimals exact, and returns the names that are read."""

    def check_all(*nodes: ast.AST) -> set[str]:
        return set().union(*(check_node(child, source, depth + 1) for child in nodes))

    if depth > DEPTH_MAX:
        raise FormulaError("is nested too deeply")
    if type(node) is ast.Constant and isinstance(node.value, float):
        digits = source[node.col_offset : node.end_col_offset].decode()
        vars(node)["value"] = reals.from_decimal(Decimal(digits))
    match node:
        case ast.Constant(value=value) if type(value) in (int, bool, Fraction, str):
            return set()
        case ast.Name():
            return {node.id}
        case ast.Tuple():
            raise FormulaError("has a stray comma: write 1500 or 1.5, and a list as [1, 5]")
        case ast.Call(func=ast.Name(id=name), keywords=[]):
            if name not in FUNCTIONS:
                raise FormulaError(f"calls {name}, but the functions are {', '.join(FUNCTIONS)}")
            return check_all(*node.args)
        case ast.ListComp(generators=[loop]) | ast.GeneratorExp(generators=[loop]) if isinstance(
            loop.target, ast.Name
        ):
            return check_all(loop.iter) | (check_all(node.elt, *loop.ifs) - {loop.target.id})
    if type(node) not in PLAIN_NODES:
        raise FormulaError("contains something that a formula cannot have")
    return check_all(*ast.iter_child_nodes(node))


def measure_size(value: Any) -> int:
    if isinstance(value, tuple):
        return 1 + sum(map(measure_size, value))
    return 1 + len(value) // 10 if isinstance(value, str) else 1


@dataclass(slots=True)
class Evaluation:
    values: Values
    budget: Budget

    def visit(self, node: ast.expr) -> Any:
        value = VISITORS[type(node)](self, node)
        if isinstance(value, tuple | str):
            size, most = measure_size(value), LENGTH_MAX if isinstance(value, str) else LIST_MAX
            if len(value) > most or size > 2 * LIST_MAX:
                raise FormulaError("a list or a text is too long")
            self.budget.spend(size)
            return value
        self.budget.spend(CALL_STEPS if reals.is_approximate(value) else 1)
        return value if isinstance(value, bool) else reals.limit_number(value)

    def read_name(self, node: ast.Name) -> Value:
        return self.values[node.id] if node.id in self.values else CONSTANTS[node.id]()

    def apply_operator(self, node: ast.BinOp) -> Any:
        left, right = self.visit(node.left), self.visit(node.right)
        if isinstance(node.op, ast.Pow):
            self.budget.spend(CALL_STEPS)
        if not isinstance(node.op, ast.Add):  # which also joins texts and lists
            left, right = reals.require_number(left), reals.require_number(right)
        return OPERATORS[type(node.op)](left, right)

    def compare(self, node: ast.Compare) -> bool:
        sides = [reals.drop_residue(self.visit(side)) for side in (node.left, *node.comparators)]
        return all(COMPARISONS[type(op)](*sides[n : n + 2]) for n, op in enumerate(node.ops))

    def combine(self, node: ast.BoolOp) -> bool:
        return (all if isinstance(node.op, ast.And) else any)(map(self.visit, node.values))

    def call(self, node: Any) -> Any:
        self.budget.spend(CALL_STEPS)
        return FUNCTIONS[node.func.id](*map(self.visit, node.args))

    def pick(self, node: ast.Subscript) -> Any:
        if isinstance(node.slice, ast.Slice):
            bounds = (node.slice.lower, node.slice.upper, node.slice.step)
            return self.visit(node.value)[slice(*(end and self.visit(end) for end in bounds))]
        return self.visit(node.value)[self.visit(node.slice)]

    def collect(self, node: Any) -> tuple[Value, ...]:
        loop, values, found = node.generators[0], dict(self.values), []
        inner = Evaluation(values, self.budget)
        for value in self.visit(loop.iter):
            values[loop.target.id] = value
            if all(map(inner.visit, loop.ifs)):
                found.append(inner.visit(node.elt))
        return tuple(found)


VISITORS: dict[type, Callable[[Evaluation, Any], Any]] = {
    ast.Constant: lambda _, node: node.value,
    ast.Name: Evaluation.read_name,
    ast.BinOp: Evaluation.apply_operator,
    ast.UnaryOp: lambda run, node: SIGNS[type(node.op)](run.visit(node.operand)),
    ast.Compare: Evaluation.compare,
    ast.BoolOp: Evaluation.combine,
    ast.IfExp: lambda run, node: run.visit(node.body if run.visit(node.test) else node.orelse),
    ast.List: lambda run, node: tuple(map(run.visit, node.elts)),
    ast.Subscript: Evaluation.pick,
    ast.Call: Evaluation.call,
    ast.ListComp: Evaluation.collect,
    ast.GeneratorExp: Evaluation.collect,
}
# The nodes that are allowed whenever their children are.
PLAIN_NODES = {*OPERATORS, *COMPARISONS, *SIGNS, ast.And, ast.Or, ast.Load, ast.Slice}
PLAIN_NODES |= VISITORS.keys() - {ast.Constant, ast.Call, ast.ListComp, ast.GeneratorExp}
