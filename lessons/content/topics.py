"""The topics of the course, in `lessons/concepts/topics.yaml`: groups of concepts under the names
that people use. A topic names no page, so it survives when lessons are divided differently.
"""

from collections.abc import Collection, Mapping
from functools import cache

import msgspec

from lessons.content import concepts
from lessons.content.blocks import LabBlock
from lessons.content.concepts import ConceptError, Slug

EXPECTED = "a list of topics, as docs/extending/authoring.md shows one."
EXAMPLE = "- slug: caching"


class Topic(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    slug: Slug
    name: str
    summary: str  # plain text
    concepts: tuple[str, ...]  # slugs, in the order in which to revise them
    search: tuple[str, ...] = ()  # its other names
    figure: str = ""  # "caching/crowd" is that figure of that lab, wherever its lessons show it

    def prefers(self, block: LabBlock) -> bool:
        return block.view is not None and f"{block.lab}/{block.view.name}" == self.figure

    def is_about(self, slugs: Collection[str]) -> bool:
        return any(slug in slugs for slug in self.concepts)


@cache
def read_files() -> tuple[Mapping[str, Topic], tuple[ConceptError, ...]]:
    """A topic in a folder of one's own replaces the project's with the same slug."""
    topics: dict[str, Topic] = {}
    faults = []
    for path in (folder / concepts.TOPICS_FILE for folder in concepts.list_folders()):
        try:
            entries = concepts.read_entries(path, Topic) if path.exists() else []
        except ConceptError as error:
            problem = error.problems[0]
            faults.append(ConceptError(path.name, problem.line, problem.what, EXPECTED, EXAMPLE))
        else:
            topics |= {topic.slug: topic for topic in entries}
    return topics, tuple(faults)


def list_topics() -> list[Topic]:
    return list(read_files()[0].values())


def list_faults() -> tuple[ConceptError, ...]:
    return read_files()[1]


def list_topics_about(slugs: Collection[str]) -> list[Topic]:
    """Those that have any of these concepts. A reader sees the topics of the concepts that they
    may read.
    """
    return [topic for topic in list_topics() if topic.is_about(slugs)]
