"""How a question keeps a brief of the studio. The answer is a design, as plain data.

The spec has the words of the brief and the key has the rest, so only a change that can change a
mark leads to a regrade. The spec and what is dealt name the brief as `studio_brief`.

A question with `:brief: dealt` has no brief and no key. Each attempt is dealt an instance of a pool
as its variant, and stores that whole brief, so it does not depend on the pool afterwards.
"""

from collections.abc import Collection, Mapping
from typing import Any, Protocol

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Design, plain, read
from labs.studio import library
from labs.studio.dealt import pools
from lessons.questions.model import VARIANT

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


def deals_briefs(question: Asking) -> bool:
    return question.spec.get("studio_brief") == pools.SLUG and not question.key


def deal_brief(seed: str, used: Collection[str], *, for_marks: bool) -> dict[str, Any]:
    """One of the instances that are `used` least, with certified seeds. `used` is oldest first."""
    pool = pools.list_graded() if for_marks else pools.list_practice()
    instance, brief = pools.deal(seed, pools.list_unfamiliar(pool, used))
    variant = {"id": instance.code, "traits": instance.summary, "brief": plain(brief)}
    return {"studio_brief": pools.SLUG, VARIANT: variant}


def has_brief(dealt: Mapping[str, Any]) -> bool:
    return "brief" in dealt.get(VARIANT, {})


def describe_instance(dealt: Mapping[str, Any]) -> str:
    """For staff. Empty unless a brief was dealt."""
    variant = dealt.get(VARIANT, {})
    return f"{variant['id']}: {variant['traits']}" if has_brief(dealt) else ""


def find_reference(dealt: Mapping[str, Any]) -> Design | None:
    """Our design for the brief. An instructor's own has none, nor one that has left its pool."""
    if has_brief(dealt):
        instance = pools.find(dealt[VARIANT]["id"])
        return instance.make_witness() if instance else None
    slug = dealt.get("studio_brief")
    return library.reference(slug) if slug in library.briefs() else None


def brief_of(question: Asking, dealt: Mapping[str, Any] | None = None) -> Brief:
    """With its hidden days. A brief that was `dealt` comes before the question's own."""
    if dealt and has_brief(dealt):
        return read(dealt[VARIANT]["brief"], Brief)
    words = {field: question.spec[name] for name, field in WORDS.items() if name in question.spec}
    return read({**question.key, **words}, Brief)
