"""The form for a question: its fields from a block, and a block with its preview from the fields.

Nothing is stored here, because the editor puts the block into the lesson's text. A request for a
free id names the lesson's `number`. Refusals are 422 `{text}`.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict
from functools import wraps
from itertools import count
from typing import Any, cast

import msgspec
from django.http import HttpRequest, JsonResponse
from django.template.loader import render_to_string
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from labs.engine.errors import LabError
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.concepts import own_concepts
from lessons.content.front_matter import NUMBER
from lessons.content.problems import Problem
from lessons.content.text import Text
from lessons.conversion.refusal import Refused
from lessons.course import embeds, outlines
from lessons.item_bank import dealing, question_store, quiz_changes
from lessons.models import Question as StoredQuestion
from lessons.models import Quiz
from lessons.questions import (
    form_values,
    item_flaws,
    registry,
    rendering,
    trials,
    variable_table,
    written,
)
from lessons.questions.model import Question
from lessons.questions.variants import survey
from lessons.questions.variants.substitution import PLACEHOLDER, mask_diagrams
from lessons.questions.written import Written

NAMED = re.compile(r"\{(?:question|quiz)\}[ \t]*(\S+)")


def as_dialog_view(view: Callable[[LoggedInRequest], Any]) -> Callable[..., JsonResponse]:
    @require_POST
    @never_cache
    @wraps(view)
    def respond(request: HttpRequest) -> JsonResponse:
        rights.require_writer(request)
        try:
            return JsonResponse(view(cast(LoggedInRequest, request)))
        except (Refused, msgspec.DecodeError) as refusal:
            return JsonResponse({"text": str(refusal)}, status=422)

    return respond


def as_editor_view(view: Callable[[LoggedInRequest], Any]) -> Callable[..., JsonResponse]:
    @as_dialog_view
    @wraps(view)
    def respond(request: LoggedInRequest) -> Any:
        if not NUMBER.fullmatch(request.POST.get("number", "")):
            raise Refused("The request does not name a lesson. Load the page again.")
        return view(request)

    return respond


def generate_free_names(request: HttpRequest, prefix: str) -> Iterator[str]:
    """Yields names that neither the text has nor the site ever had, since old answers keep their
    ids.
    """
    stem = f"{prefix}-{request.POST['number'].replace('.', '-')}"
    taken = {
        *NAMED.findall(request.POST.get("source", "")),
        *StoredQuestion.objects.filter(uid__startswith=stem).values_list("uid", flat=True),
        *Quiz.objects.filter(name__startswith=stem).values_list("name", flat=True),
    }
    return (name for n in count(1) if (name := f"{stem}-{n}") not in taken)


@as_editor_view
def open_form(request: HttpRequest) -> dict[str, Any]:
    """Opens the form for a new question in the text `source`, or for the block with this `uid` and
    `content`.
    """
    uid = request.POST.get("uid")
    return describe_opening(uid, request.POST.get("content", "")) | {
        "answerers": quiz_changes.count_answerers([uid]).get(uid, 0) if uid else 0,
        "free_uid": next(generate_free_names(request, "q")),
        "free_quiz": next(generate_free_names(request, "quiz")),
    }


def describe_opening(uid: str | None, source: str) -> dict[str, Any]:
    """The values and the menus with which the form begins. Without a `uid` it is empty."""
    try:
        question = Written(options={"points": "1"}) if uid is None else written.read(uid, source)
    except written.Malformed as error:
        raise Refused(f"{error} Correct that in the text, and open the form again.") from error
    values = form_values.from_written(question)
    values.variables = variable_table.read_declarations(source)
    kinds = sorted(registry.types().values(), key=lambda kind: (not kind.can_check, kind.slowness))
    return {
        "question": msgspec.to_builtins(values),
        "types": [[kind.name, kind.title] for kind in kinds],
        "quick": [kind.name for kind in kinds if registry.is_quick(kind.name)],
        "concepts": [
            [concept.slug, concept.name, concept.lesson] for concept in own_concepts.list_concepts()
        ],
        "pages": [
            [f"{number}/{page.id}", f"{number} {page.title}", number]
            for number, shape in outlines.load_shapes().items()
            for page in shape.pages
            if page.id
        ],
        "difficulties": registry.DIFFICULTIES,
        "skills": registry.SKILLS,
    }


def read_form(request: HttpRequest) -> tuple[Written, list[str]]:
    """Returns the posted `question`, and the problems that its block would not show."""
    values = msgspec.json.decode(request.POST.get("question", ""), type=form_values.FormValues)
    question = form_values.to_written(values)
    if question.type not in registry.types():
        raise Refused("Choose a type of question.")
    problems = variable_table.find_problems(question.options, values.variables or [])
    return question, [*problems, *find_blank_rows(question)]


def find_blank_rows(question: Written) -> Iterator[str]:
    """In the block, the feedback of a row without a text would be read as its text."""
    layout = written.layout_of(question)
    for n, row in enumerate(question.rows, 1):
        if layout and row.get("feedback", "").strip() and not row.get(layout.last, "").strip():
            yield f"Complete {layout.noun} {n}, or remove it."


@as_dialog_view
def check_question(request: HttpRequest) -> dict[str, Any]:
    """Returns the form that fits the `question` so far, its block, its faults, and the preview of
    the `variant` with this number.
    """
    question, problems = read_form(request)
    kind, block = registry.type_of(question.type), written.block(question)
    text = Text()
    parsed, faults = (None, []) if problems else question_store.read_block(block, text)
    preview, warnings = "", []
    if parsed is not None and not faults:
        faults = kind.problems(parsed, embeds.find_lab_info) + survey.find_problems(parsed)
    if parsed is not None and not faults:
        preview = render_student_preview(request, parsed)
        flaws = (*kind.warnings(parsed), *item_flaws.tells(parsed), *trials.find_warnings(parsed))
        warnings = describe_problems(flaws)
    warnings += dict.fromkeys(describe_problems(text.warnings))
    warnings += [fault.advice or fault.what for fault in faults if fault.is_pending]
    is_template = variable_table.is_template(question.options)
    if kind.takes_variables and not is_template and PLACEHOLDER.search(mask_diagrams(block)):
        warnings.append("Students see {{ … }} as it is typed, because there are no variables.")
    return {
        "form": describe_form(question),
        "written": {name: getattr(question, name) for name in ("prompt", "options", "rows")},
        "text": block,
        "problems": problems + describe_problems(fault for fault in faults if not fault.is_pending),
        "warnings": warnings,
        "preview": preview,
        "has_variants": is_template or kind.simulates,
    }


def describe_problems(problems: Iterable[Problem]) -> list[str]:
    """Describes problems without their examples, which are markup."""
    return [problem.describe_for_form() for problem in problems]


def describe_form(question: Written) -> dict[str, Any]:
    form = registry.type_of(question.type).author_form(question.options)
    rows = form.rows and {
        **{name: getattr(form.rows, name) for name in ("label", "noun", "help", "initial")},
        "columns": [asdict(column) for column in form.rows.columns],
    }
    return {
        "about": form.about,
        "fields": [asdict(field) for field in form.fields],
        "rows": rows,
        "catalogue": [asdict(entry) for entry in form.catalogue],
        "variant_fields": [
            asdict(field) for field in variable_table.list_settings(question.options)
        ],
    }


def render_student_preview(request: HttpRequest, question: Question) -> str:
    """Renders a whole document with the template that an attempt uses."""
    kind = registry.type_of(question.type)
    is_variant = question.is_template or kind.simulates
    seed = request.POST.get("variant", "")[:9] if is_variant else rendering.SAMPLE
    try:
        dealt = dealing.deal_question(question, seed)
        asked = question_store.load_variant(question, dealt)
        view = kind.view(asked, dealt, None)
    except LabError as error:
        raise Refused(str(error)) from error
    context = {
        "question": asked,
        "templates": kind.templates,
        "view": view,
        "is_variant": is_variant,
        "measured": kind.describe_key(asked, dealt) if kind.simulates else "",
    }
    return render_to_string("admin/lessons/question_preview.html", context, request)
