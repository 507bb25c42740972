"""A question about a program, as data that JSON can hold. Its texts may be a student's."""

import msgspec

from labs.exercises.cases import Case
from labs.exercises.story.model import Story


class Change(msgspec.Struct, frozen=True, omit_defaults=True):
    line: int  # of the listing, from 1
    code: str  # what that line becomes, without its indentation; `pass` deletes it
    outcome: str = ""  # of a wrong choice: what fails in the question's case instead, if anything

    @property
    def is_deletion(self) -> bool:
        return self.code == "pass"

    def apply(self, listing: str) -> str:
        lines = listing.split("\n")
        old = lines[self.line - 1]
        lines[self.line - 1] = old.removesuffix(old.lstrip()) + self.code
        return "\n".join(lines)


class ChangeQuestion(msgspec.Struct, frozen=True, kw_only=True):
    """With the change in `key_line`, the program fails in `case` as the `story` tells."""

    slug: str  # of the exercise
    listing: str  # the unchanged program, without comments and with one statement in each line
    changes: tuple[Change, ...]  # by their lines, which differ
    key_line: int
    case: Case
    guarantee: str  # what the broken rule demands
    story: Story  # without lines, variables and folded rows

    @property
    def key(self) -> Change:
        return next(change for change in self.changes if change.line == self.key_line)
