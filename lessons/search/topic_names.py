"""Recognises a search that asks for a topic, which then comes before all entries.

A search asks for one if it is one of the topic's names, or if it contains a name and speaks of
revising. So "caches" and "interview on caching next week" do, but "cache stampede" does not. Topics
have no entries in the index, so they need no import.
"""

from collections.abc import Mapping, Sequence

from lessons.content.topics import Topic

REVISING = "interview revise revision review recap practise practice prepare study learn exam topic"


def match_topics(
    topics: Sequence[Topic], asked: set[str], stems_of: Mapping[str, set[str]]
) -> list[Topic]:
    """`asked` are stems. `stems_of` has those of `REVISING`, and of each name that has any."""
    is_revising = not asked.isdisjoint(stems_of[REVISING])

    def is_named(topic: Topic) -> bool:
        names = filter(None, (stems_of.get(name) for name in (topic.name, *topic.search)))
        return any(name <= asked if is_revising else name == asked for name in names)

    return list(filter(is_named, topics))
