"""Holds questions without a lesson to the checks and limits of a published lesson."""

from collections.abc import Sequence

from msgspec.structs import replace

from lessons.concepts import own_concepts
from lessons.content import references, text_limits
from lessons.content.blocks import QuizBlock
from lessons.content.quizzes import Names
from lessons.content.text import Text
from lessons.conversion.refusal import Refused
from lessons.course import embeds
from lessons.item_bank import question_store
from lessons.media import folders
from lessons.publishing import importing
from lessons.questions import written
from lessons.questions.model import Question


def check_questions(drafts: Sequence[written.Written]) -> list[Question]:
    """Returns the questions, which have no ids of their own yet. Raises Refused."""
    blocks = [
        written.block(replace(draft, uid="q", options=draft.options | {"pool": ""}))
        for draft in drafts
    ]
    if (size := sum(len(block.encode()) for block in blocks)) > text_limits.SOURCE_BYTES_MAX:
        raise Refused(
            f"This is {size:,} bytes of text, and you can save {text_limits.SOURCE_BYTES_MAX:,} at "
            "once. Import a large file in parts."
        )
    anchors = importing.collect_anchors(with_former=True)
    stored = own_concepts.load_stored_concepts()
    names = Names(concepts={concept.slug: concept.lesson for concept in stored})
    questions = []
    for draft, block in zip(drafts, blocks, strict=True):
        try:
            questions.append(check_block(block, anchors, names))
        except Refused as refusal:
            which = f"Nothing was saved, because of “{draft.prompt[:60]}”. " * (len(drafts) > 1)
            raise Refused(f"{which}{refusal}") from refusal
    return questions


def check_block(block: str, anchors: references.Anchors, names: Names) -> Question:
    text = Text()
    question, problems = question_store.read_block(block, text)
    if question is not None and not problems:
        text.parts.append(QuizBlock(line=1, name="bank", source=block, questions=(question,)))
        problems = references.check(text, embeds.find_lab_info, anchors, names)
        problems += folders.problems(text)
    if question is None or problems:
        raise Refused(" ".join(found.describe_for_form() for found in problems))
    return question
