"""The concept map, as trees: those of one lesson, or those around one concept.

Prerequisites form a graph, whose lines would cross. A tree's lines never do, and a browser lays it
out as nested lists at any width. So each view draws a tree, and names the remaining prerequisites.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from graphlib import TopologicalSorter

from lessons.concepts.published_concepts import Taught

PREREQUISITE_LEVELS = 3  # as many as fit beside the chosen concept and its dependants


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    taught: Taught
    children: list[Node] = field(default_factory=list)
    undrawn: list[Taught] = field(default_factory=list)  # prerequisites that have no line


def list_prerequisites(taught: Taught, shown: Mapping[str, Taught]) -> list[Taught]:
    return [shown[slug] for slug in taught.concept.needs if slug in shown]


def build_lesson_trees(number: str, shown: Mapping[str, Taught]) -> list[Node]:
    """Every concept of the lesson once, under the deepest of its prerequisites in that lesson."""
    own = {slug: taught for slug, taught in shown.items() if taught.lesson.number == number}
    needs = {
        slug: [need for need in taught.concept.needs if need in own] for slug, taught in own.items()
    }
    depth: dict[str, int] = {}
    for slug in TopologicalSorter(needs).static_order():
        depth[slug] = 1 + max((depth[need] for need in needs[slug]), default=0)
    nodes = {slug: Node(taught=taught) for slug, taught in own.items()}
    roots: list[Node] = []
    for slug, node in nodes.items():
        parent = max(needs[slug], key=depth.__getitem__, default=None)
        node.undrawn.extend(
            needed
            for needed in list_prerequisites(own[slug], shown)
            if needed.concept.slug != parent
        )
        (nodes[parent].children if parent else roots).append(node)
    return roots


def build_prerequisite_tree(chosen: Taught, shown: Mapping[str, Taught]) -> Node:
    """Builds the tree of what the concept needs, what those need, and so on. A concept that is
    reached twice gets its branches only where it is nearest to the root.
    """
    root = Node(taught=chosen)
    level, expanded = [root], set()
    for _ in range(PREREQUISITE_LEVELS):
        for node in level:
            if node.taught.concept.slug not in expanded:
                expanded.add(node.taught.concept.slug)
                node.children.extend(
                    Node(taught=needed) for needed in list_prerequisites(node.taught, shown)
                )
        level = [child for node in level for child in node.children]
    for node in level:
        if node.taught.concept.slug not in expanded:
            node.undrawn.extend(list_prerequisites(node.taught, shown))
    return root


def list_dependants(chosen: Taught, shown: Mapping[str, Taught]) -> list[Node]:
    return [
        Node(taught=taught)
        for taught in shown.values()
        if chosen.concept.slug in taught.concept.needs
    ]
