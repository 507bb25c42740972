"""A paper's questions are parsed and rendered once, when it is dealt.

Every student has other variants and may reach any web process, so the caches of a process help
little. The results are optional: without them, or after the code has changed, a request parses and
renders the question itself.
"""

import inspect
import logging
from contextlib import suppress
from functools import cache
from hashlib import blake2b
from pathlib import Path

import msgspec
from django.conf import settings
from django.db.models import OuterRef, QuerySet, Subquery
from django.template.loader import render_to_string

from academy.quizzes.models import Attempt, AttemptItem, PreparedItem
from academy.version import VERSION
from labs.queries import compile_once
from lessons.item_bank import question_store
from lessons.own_folders import lesson_folders
from lessons.questions import registry
from lessons.questions.model import Question

logger = logging.getLogger(__name__)
ROOT = Path(registry.__file__).parents[2]
CODE = (
    "lessons/content/*.py",
    "lessons/diagrams/*.py",
    "lessons/questions/**/*.py",
    "templates/quizzes/pictures/**/*.html",
    "templates/quizzes/types/**/*.html",
)
decode_question = msgspec.json.Decoder(Question).decode


@cache
def identify_renderer() -> str:
    paths = [path for pattern in CODE for path in ROOT.glob(pattern)]
    paths += [path for folder in lesson_folders() for path in folder.glob("questions/**/*.py")]
    digest = blake2b(VERSION.encode(), digest_size=16)
    for path in sorted(paths):
        with suppress(OSError):  # such as the dangling link with which an editor locks a file
            digest.update(path.read_bytes())
    return digest.hexdigest()


def prepare_item(item: AttemptItem) -> PreparedItem:
    """Not saved yet."""
    question = load_question(item)
    return PreparedItem(
        paper_id=item.attempt_id,
        slot=item.slot,
        question_version_id=item.question_version_id,
        seed=item.seed,
        dealt=item.dealt,
        renderer=identify_renderer(),
        parsed=encode_question(question),
        blank_html=render_blank(item, question),
    )


def encode_question(question: Question) -> str:
    """Empty if JSON would change it, which a type from outside the project can cause."""
    with suppress(TypeError, ValueError, msgspec.MsgspecError):
        encoded = msgspec.json.encode(question)
        if decode_question(encoded) == question:
            return encoded.decode()
    return ""


def render_blank(item: AttemptItem, question: Question) -> str:
    """The fields without an answer. Empty for the types whose template may need the request."""
    kind = question_store.get_question_type(question)
    is_built_in = Path(inspect.getfile(type(kind))).is_relative_to(ROOT / "lessons/questions")
    is_static = registry.is_quick(kind.name) and "challenge" not in item.dealt
    if settings.DEBUG or not (is_built_in and is_static):
        return ""
    part = {"question": question, "name": f"q{item.slot}", "item": item, "locked": False}
    try:
        view = kind.view(question, item.dealt, None)
        return render_to_string(kind.templates, part | {"view": view})
    except Exception:  # a prediction shows the data of a lab, which may be anybody's
        logger.exception("%s cannot be rendered ahead", question.uid)
        return ""


def select_prepared(column: str) -> Subquery:
    """For annotating attempts' items with `parsed` or `blank_html`."""
    same = {name: OuterRef(name) for name in ("slot", "question_version_id", "dealt")}
    rows = PreparedItem.objects.filter(paper=OuterRef("attempt"), **same)
    return Subquery(rows.filter(renderer=identify_renderer()).values(column))


def list_items(attempt: Attempt) -> list[AttemptItem]:
    """By slot, with their questions."""
    items = _list_items(attempt)
    for item in items:
        item.attempt = attempt
    return items


@compile_once
def _list_items(attempt: Attempt) -> QuerySet[AttemptItem]:
    rows = AttemptItem.objects.select_related("question_version__question")
    prepared = {name: select_prepared(name) for name in ("parsed", "blank_html")}
    return rows.filter(attempt=attempt).annotate(**prepared).order_by("slot")


def load_question(item: AttemptItem) -> Question:
    """For showing it and reading an answer."""
    if item.parsed:
        return decode_question(item.parsed)
    return question_store.load_unanswered(item.question_version, item.dealt)
