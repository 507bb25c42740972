"""One certified brief of the family."""

from hashlib import blake2b

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Seeds
from labs.catalog.studio.design import Design, Document
from labs.engine.definition import ENGINE_VERSION
from labs.studio.dealt.briefs import make_conditions
from labs.studio.dealt.stories import tell_story
from labs.studio.dealt.traits import Traits
from labs.studio.dealt.witnesses import Sizes, make_design
from labs.studio.judge import VERSION


class Instance(Document, frozen=True, kw_only=True):
    """With these `sizes`, the witness passed within the budget on each triple of `seeds`.
    `digest` is that of the conditions under which it did.
    """

    traits: Traits
    sizes: Sizes
    budget_dollars: int
    seeds: tuple[Seeds, ...]
    digest: str = ""

    @property
    def code(self) -> str:
        return str(self.traits.number)

    @property
    def summary(self) -> str:
        return ", ".join(self.traits.describe().values()).capitalize()

    @property
    def is_current(self) -> bool:
        return self.digest == self.compute_digest()

    def make_brief(self, seeds: Seeds | None = None) -> Brief:
        brief = make_conditions(self.traits, self.budget_dollars)
        story = tell_story(self.traits, brief)
        return replace(brief, story=story, seeds=seeds or self.seeds[0])

    def make_witness(self) -> Design:
        brief = make_conditions(self.traits, self.budget_dollars)
        return make_design(brief, self.traits.moves, self.sizes)

    def compute_digest(self) -> str:
        brief = make_conditions(self.traits, self.budget_dollars).without_words()
        facts = [brief, self.make_witness(), self.seeds, VERSION, ENGINE_VERSION]
        return blake2b(msgspec.json.encode(facts, order="deterministic"), digest_size=6).hexdigest()
