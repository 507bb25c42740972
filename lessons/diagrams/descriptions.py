"""Describes a drawn diagram in words, for readers who cannot see it."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

NODE_ID = re.compile(r"^merman-(?:(?:flowchart|state)-(.*)-\d+|(.*))$")
TRANSITION = re.compile(r"^\s*([^\s:%]+?)(?::::\w+)?\s*-->\s*([^\s:;]+)", re.MULTILINE)


def describe_diagram(root: Element, source: str) -> tuple[str, list[str]]:
    """Returns a title and sentences. They begin with the author's `accTitle` and `accDescr`."""
    kind = root.get("aria-roledescription", "")
    if kind == "sequence":
        name, lines = "Sequence diagram", describe_sequence(root)
    elif kind.startswith("flowchart"):
        name, lines = "Flowchart", list(describe_flow(root))
    elif kind.startswith("state"):
        name, lines = "State diagram", list(describe_states(root, source))
    else:
        name, lines = "Diagram", []
    described = f" {' '.join(lines)} "
    if others := [label for label in list_labels(root) if not mentions(described, label)]:
        lines.append(f"{'Other labels' if lines else 'Labels'}: {'; '.join(others)}")
    title, summary = root.findtext("{*}title"), root.findtext("{*}desc")
    return f"{name}: {title}" if title else name, [summary, *lines] if summary else lines


def mentions(text: str, label: str) -> bool:
    return any(f" {label}{end}" in text for end in " :,")


def list_labels(element: Element) -> list[str]:
    texts = (*element.iterfind(".//{*}text"), *element.iterfind(".//{*}foreignObject"))
    return list(filter(None, map(read_words, texts)))


def read_words(text: Element) -> str:
    return " ".join(" ".join(text.itertext()).replace("\u200b", "").split())


def read_label(element: Element) -> str:
    return " ".join(list_labels(element))


def select(root: Element, *classes: str) -> list[Element]:
    return [child for child in root.iter() if set(classes) & set(child.get("class", "").split())]


def describe_sequence(root: Element) -> list[str]:
    actors = root.iterfind(".//*[@data-et='participant']")
    names = {actor.get("data-id"): read_label(actor) for actor in actors}
    lifelines = sorted(select(root, "actor-line"), key=lambda line: float(line.get("x1", 0)))
    listed = ", ".join(names.get(line.get("data-id"), "") for line in lifelines)
    events = sorted(list_events(root, names), key=lambda event: event[0])
    return [f"Participants: {listed}", *(words for _, words in events)] if listed else []


def list_events(root: Element, names: dict[str | None, str]) -> Iterator[tuple[float, str]]:
    """Messages, notes and the borders of frames, each with its distance from the top."""
    words, top = [], 0.0
    for element in root.iter():
        role = element.get("data-et")
        if element.get("class") == "messageText":
            words.append(read_words(element))
            top = float(element.get("y", 0))
        elif role == "message":
            sender, receiver = (names.get(element.get(end), "") for end in ("data-from", "data-to"))
            cross = " (ends in a cross)" * ("crosshead" in element.get("marker-end", ""))
            yield top, describe_arrow(sender, receiver, " ".join(words)) + cross
            words = []
        elif role == "note":
            yield float(element[0].get("y", 0)), f"Note: {read_label(element)}"
        elif role == "control-structure":
            yield from list_frame_parts(element)


def list_frame_parts(frame: Element) -> Iterator[tuple[float, str]]:
    kind, *conditions = frame.iterfind(".//{*}text")
    borders = [float(line.get("y2", 0)) for line in frame.iterfind("{*}line")]
    yield min(borders), f"Start of {read_words(kind)}"
    for condition in filter(read_words, conditions):
        yield float(condition.get("y", 0)), read_words(condition)
    yield max(borders), f"End of {read_words(kind)}"


def describe_flow(root: Element) -> Iterator[str]:
    names, labels = name_nodes(root), label_edges(root)
    ends = {f"L_{one}_{other}": (names[one], names[other]) for one in names for other in names}
    for edge in select(root, "flowchart-link"):
        id = edge.get("data-id", "")
        if pair := ends.get(id.rpartition("_")[0]):
            is_directed = "marker-end" in edge.attrib and "marker-start" not in edge.attrib
            yield describe_arrow(*pair, labels.get(id, ""), is_directed=is_directed)


def describe_states(root: Element, source: str) -> Iterator[str]:
    """The picture does not say which states an edge joins, but the source does."""
    names = name_nodes(root)
    for line in source.split("\n"):
        if transition := TRANSITION.match(line):
            start, end = (names.get(state, state) for state in transition.groups())
            label = re.sub(r"^(?::::\w+)?\s*:?|<br ?/?>|%%.*", " ", line[transition.end() :])
            start, end = start.replace("[*]", "the start"), end.replace("[*]", "the end")
            yield describe_arrow(start, end, " ".join(label.split()))


def name_nodes(root: Element) -> dict[str, str]:
    nodes = select(root, "node", "cluster")
    return {
        NODE_ID.sub(r"\1\2", node.get("id", "")): read_label(node) or "a junction" for node in nodes
    }


def label_edges(root: Element) -> dict[str | None, str]:
    return {label.get("data-id"): read_label(label) for label in select(root, "label")}


def describe_arrow(start: str, end: str, label: str, *, is_directed: bool = True) -> str:
    way = f"From {start} to {end}" if is_directed else f"Between {start} and {end}"
    return f"{way}: {label}" if label else way
