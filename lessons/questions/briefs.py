"""How a question keeps a brief of the studio. The answer is a design, as plain data.

The spec has the words of the brief and the key has the rest, so only a change that can change a
mark leads to a regrade. The spec and what is dealt name the brief as `studio_brief`.
"""

from typing import Any, Protocol

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read
from labs.studio import library

WORDS = {
    "studio_brief": "slug",
    "title": "title",
    "story": "story",
    "not_judged": "not_judged",
    "chapter": "chapter",
}


class Asking(Protocol):
    """A question, or a stored version of one."""

    @property
    def spec(self) -> Any: ...
    @property
    def key(self) -> Any: ...


def spec_and_key(brief: Brief) -> tuple[dict[str, Any], dict[str, Any]]:
    key = plain(brief)
    return {name: key.pop(field) for name, field in WORDS.items() if field in key}, key


def brief_of(question: Asking) -> Brief:
    """With its hidden days."""
    words = {field: question.spec[name] for name, field in WORDS.items() if name in question.spec}
    return read({**question.key, **words}, Brief)


def is_new_edition(old: Asking, new: Asking) -> bool:
    """Whether both name the same brief of the library, and a release has changed its conditions."""
    slug = old.spec.get("studio_brief")
    if slug not in library.briefs() or slug != new.spec.get("studio_brief"):
        return False
    return brief_of(old).without_words() != brief_of(new).without_words()
