"""The editor's page and actions: save as a draft, check, publish, merge. Whatever is refused, the
text is kept as the author's draft, and no action replaces a draft that its form has not seen.
"""

from contextlib import suppress
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.utils.csp import CSP
from django.views.decorators.csp import csp_override

from labs.engine.errors import LabError
from labs.users import LoggedInRequest, User
from lessons.access import rights
from lessons.authoring import audience, checklist, drafts, import_review, presence
from lessons.authoring.admin_pages import announce_publication, build_lesson_context, diff_lines
from lessons.authoring.conflicts import merge_with_file
from lessons.authoring.forms import SourceForm
from lessons.authoring.history import find_revision
from lessons.authoring.page_editor.views import describe_lesson
from lessons.content import line_ends, merge
from lessons.content.text import parse
from lessons.content.text_limits import SOURCE_BYTES_MAX
from lessons.item_bank import dealing, quiz_changes, variant_stock
from lessons.item_bank.purposes import Purpose
from lessons.media import store
from lessons.models import Draft, FileFault, Lesson, LessonRevision
from lessons.publishing import page_uses, revisions
from lessons.questions import workers

REVISIONS_SHOWN = 8


# The page shows other authors' lessons, and has no skin that would need `unsafe-eval`.
@csp_override(settings.ADMIN_CSP | {"script-src": [CSP.SELF]})
def edit_lesson(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    if request.method == "POST":
        return dispatch_action(admin, request, lesson)
    initial, notice = choose_initial_text(request, lesson)
    context = run_checks(request, lesson, initial["source"]) if "checked" in request.GET else {}
    context |= {"notice": notice, "line": find_line(initial["source"], request.GET.get("at", ""))}
    return render_editor(admin, request, lesson, SourceForm(lesson, initial=initial), context)


def find_line(source: str, anchor: str) -> int | None:
    """Finds the line of the heading or lab that an Edit link names. A draft may have moved it, or
    lost it.
    """
    if not anchor:
        return None
    text = parse(source)
    lines = {f"lab-{lab.name}": lab.line for lab in text.labs}
    return (lines | {heading.id: heading.line for heading in text.outline}).get(anchor)


def choose_initial_text(request: LoggedInRequest, lesson: Lesson) -> tuple[dict[str, Any], str]:
    """Returns the form's initial values and a notice. They come from the requested merge, draft or
    revision, else from the author's draft, else from the published text.
    """
    published, own_draft = lesson.standing, drafts.find_draft(lesson, request.user)
    n, source = (published.n, published.source) if published is not None else (0, "")
    if (
        request.GET.get("merge") == "file"
        and lesson.pending is not None
        and lesson.published is not None
    ):
        return {
            "source": merge_with_file(lesson),
            "base": n,
            "settles": lesson.pending.n,
        }, "merged"
    if request.GET.get("draft"):
        rights.require_writer(request)
        other = drafts.get_draft_or_404(lesson, request.GET["draft"])
        return get_draft_fields(
            other, other == own_draft
        ), "" if other == own_draft else f"This is the draft of {other.author}, not yours."
    old = find_revision(lesson, request.GET.get("revision", ""))
    if old is not None:
        return {
            "source": old.source,
            "base": n,
            "note": f"r{old.n} again",
        }, f"This is revision {old.n}. Readers see revision {n}."
    if own_draft is not None and "published" not in request.GET:
        return get_draft_fields(own_draft, True), "draft"
    return {"source": source, "base": n}, ""


def get_draft_fields(draft: Draft, is_own: bool) -> dict[str, Any]:
    fields = {
        "source": draft.source,
        "base": draft.base,
        "settles": draft.settles,
        "note": draft.note,
    }
    return fields | drafts.get_version(draft if is_own else None)


def dispatch_action(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    action = ACTIONS.get(request.POST.get("action", ""))
    rights.require_writer(request)
    form = SourceForm(lesson, request.POST, mine=drafts.find_draft(lesson, request.user))
    if action is None:
        form.add_error(
            None,
            "Nothing was changed. Press one of the buttons: save, check, merge or publish.",
        )
    if not form.is_valid() or action is None:
        return render_editor(admin, request, lesson, form)
    try:
        return action(admin, request, lesson, form)
    except drafts.SavedElsewhere as moved:
        return render_editor(admin, request, lesson, *describe_dispute(form, moved.draft))


def save_draft(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    drafts.save_draft(lesson, request.user, **form.cleaned_data)
    messages.success(request, "Saved the draft. Readers still see the published text.")
    return redirect("admin:lessons_lesson_change", lesson.pk)


def replace_draft(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    """Settles a dispute in favour of this text. The count says which draft the author was shown."""
    form.cleaned_data["draft_id"] = None
    return save_draft(admin, request, lesson, form)


def describe_dispute(
    form: SourceForm, other: Draft, **changed: Any
) -> tuple[SourceForm, dict[str, Any]]:
    """Returns the form and its context for a draft that it has not seen. Only `replace_draft`
    overwrites that draft.
    """
    new_form = refill_form(form, **changed, saves=other.saves, draft_id=0)
    return new_form, {
        "disputed": other,
        "lines": diff_lines(other.source, new_form.initial["source"]),
    }


def save_and_render(
    admin: Any,
    request: LoggedInRequest,
    lesson: Lesson,
    form: SourceForm,
    context: dict[str, Any],
    **changed: Any,
) -> HttpResponse:
    """Shows the editor again, and keeps its text as the draft, so that leaving loses nothing."""
    data = form.cleaned_data | changed
    if not data["saves"] and is_stored(lesson, request.user, data["source"]):
        return render_editor(admin, request, lesson, refill_form(form, **changed), context)
    try:
        version = drafts.get_version(drafts.save_if_changed(lesson, request.user, data))
    except drafts.SavedElsewhere as moved:
        new_form, disputed = describe_dispute(form, moved.draft, **changed)
        return render_editor(admin, request, lesson, new_form, context | disputed)
    return render_editor(admin, request, lesson, refill_form(form, **changed, **version), context)


def is_stored(lesson: Lesson, author: User, source: str) -> bool:
    """Whether the author has only looked at a revision or at a colleague's draft."""
    others = lesson.drafts.exclude(author=author)
    return lesson.revisions.filter(source=source).exists() or others.filter(source=source).exists()


def discard_draft(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    if "saves" not in request.POST:
        form.cleaned_data["saves"] = None  # a script that names no version means any
    drafts.discard_draft(lesson, request.user, form.cleaned_data)
    import_review.forget_imports(lesson, request.user)
    lesson.refresh_from_db(fields=["recent_imports"])
    if not lesson.revisions.exists() and not lesson.drafts.exists():
        lesson.delete()
        messages.success(request, f"Deleted lesson {lesson.number}, which was never published.")
        return redirect("admin:lessons_lesson_changelist")
    messages.success(request, "Discarded the draft. Its text stays here until you leave the page.")
    return render_editor(admin, request, lesson, refill_form(form, **drafts.get_version(None)))


def check_draft(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    results = run_checks(request, lesson, form.cleaned_data["source"])
    return save_and_render(admin, request, lesson, form, results)


def run_checks(request: LoggedInRequest, lesson: Lesson, source: str) -> dict[str, Any]:
    checked = checklist.check_lesson(lesson, source, request.user)
    return {"checked": checked} | ({} if checked.errors else describe_effects(request, source))


def describe_effects(request: LoggedInRequest, source: str) -> dict[str, Any]:
    return {
        "affected": quiz_changes.describe_effects(source, request.user),
        "pages": page_uses.describe_effects(source, request.user),
    }


def publish_draft(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    rights.require_publisher(request, lesson)
    data = form.cleaned_data
    errors = checklist.find_errors(lesson, data["source"])

    def ask_again(context: dict[str, Any]) -> HttpResponse:
        checked = checklist.build_checklist(lesson, data["source"], errors, request.user)
        return save_and_render(admin, request, lesson, form, context | {"checked": checked})

    if errors:
        return ask_again({"refused": True})
    results = describe_effects(request, data["source"])
    unseen = import_review.list_unseen(lesson, request.user)
    if unseen or results["pages"].token not in ("", request.POST.get("pages_seen")):
        import_review.mark_seen(lesson, request.user)
        return ask_again(results | {"unconfirmed": True, "unseen": unseen})
    twins = [  # repeated after publishing, because they give answers away
        f"Line {twin.line}: {twin.what}"
        for twin in checklist.list_twins(lesson, parse(data["source"]), request.user)
    ]
    try:
        revision = revisions.publish_edit(
            lesson,
            data["source"],
            author=request.user,
            base=data["base"],
            note=data["note"],
            settles=data["settles"],
        )
    except revisions.Stale:
        return render_conflict(admin, request, lesson, form)
    drafts.discard_published(lesson, request.user, data)
    import_review.forget_imports(lesson, request.user)
    prepare_new_questions(revision)
    message = f"Revision {revision.n} is published."
    if (lesson.is_limited or lesson.published is None) and not lesson.stores_added_pages:
        message += f" {audience.EFFECTS[lesson.audience]}"
    announce_publication(
        request, message, [*results["pages"].paragraphs, *results["affected"], *twins]
    )
    return redirect("admin:lessons_lesson_change", lesson.pk)


def prepare_new_questions(revision: LessonRevision) -> None:
    """Waits for the first variants of new puzzles and predictions, so that no reader has to."""
    if workers.current.get() is None:
        return
    uids = [question.uid for question in parse(revision.source).questions]
    versions = variant_stock.select_simulated().filter(
        question__uid__in=uids, created_at__gte=revision.created_at
    )
    with suppress(LabError):  # the first reader's page then asks again
        workers.wait_for(lambda: dealing.deal_paper(dict.fromkeys(versions, ""), Purpose.PRACTICE))


def render_conflict(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    """Handles a text that somebody else's revision has overtaken. It becomes a draft, and is shown
    beside the newer revision and their common base.
    """
    lesson.refresh_from_db()
    data = form.cleaned_data
    newer = lesson.standing
    if newer is None or newer.n == data["base"]:
        form.add_error(
            None,
            "Your text was not published, because the course file that you merged has changed "
            "again. Merge it again.",
        )
        errors = {"said": form.non_field_errors()}
        return save_and_render(admin, request, lesson, form, errors, settles=None)
    byline = f" by {newer.author}" if newer.author else ""
    form.add_error(
        None,
        f"Your text was not published, because revision {newer.n} was published{byline} while you "
        "were writing. The text is below.",
    )
    hunks = merge.hunks(*load_merge_texts(lesson, data["base"], data["source"]))
    context = {
        "hunks": hunks,
        "conflicts": merge.conflicts(hunks),
        "newer": newer,
        "said": form.non_field_errors(),
    }
    return save_and_render(admin, request, lesson, form, context)


def load_merge_texts(lesson: Lesson, base: int, source: str) -> tuple[str, str, str]:
    """Returns the base, our text and theirs, with LF line ends."""
    original, newer = find_revision(lesson, str(base)), lesson.standing
    texts = (original.source if original else "", source, newer.source if newer else "")
    return (line_ends.plain(texts[0]), line_ends.plain(texts[1]), line_ends.plain(texts[2]))


def merge_in_editor(
    admin: Any, request: LoggedInRequest, lesson: Lesson, form: SourceForm
) -> HttpResponse:
    """Merges the form's text with what was published since it was begun."""
    newer = lesson.standing
    if newer is None or newer.n == form.cleaned_data["base"]:
        messages.info(
            request,
            "There is nothing to merge, because your text is based on the revision that "
            "readers see.",
        )
        return save_and_render(admin, request, lesson, form, {})
    hunks = merge.hunks(
        *load_merge_texts(lesson, form.cleaned_data["base"], form.cleaned_data["source"])
    )
    text = merge.marked(
        hunks,
        ours="yours",
        theirs=f"revision {newer.n}",
        base=f"revision {form.cleaned_data['base']}",
    )
    context = {"notice": "merged", "conflicts": merge.conflicts(hunks)}
    return save_and_render(admin, request, lesson, form, context, source=text, base=newer.n)


def refill_form(form: SourceForm, **changed: Any) -> SourceForm:
    """Returns an unbound copy of the form with changed values, and therefore without its errors."""
    return SourceForm(form.lesson, initial=form.cleaned_data | changed)


def render_editor(
    admin: Any,
    request: LoggedInRequest,
    lesson: Lesson,
    form: SourceForm,
    extra_context: dict[str, Any] | None = None,
) -> HttpResponse:
    context = build_lesson_context(admin, request, lesson, f"{lesson}")
    if context["may_edit"]:
        presence.record_presence(lesson, request.user)
        source = line_ends.plain(form["source"].value() or "")
        context["reading"] = describe_lesson(request, lesson.number, source)
        context["has_imports"] = bool(import_review.list_imports(lesson, request.user))
        context["opens_review"] = bool(import_review.list_unseen(lesson, request.user))
    context |= {
        "form": form,
        "faults": FileFault.objects.filter(number=lesson.number),
        "others": presence.list_other_editors(lesson, request.user),
        "beat_s": presence.BEAT_S,
        "bytes_max": SOURCE_BYTES_MAX,
        "upload_megabytes_max": store.MEGABYTES_MAX,
        "mine": drafts.find_draft(lesson, request.user),
        "drafts": drafts.list_drafts(lesson),
        "revisions": lesson.revisions.select_related("author")[:REVISIONS_SHOWN],
    }
    return TemplateResponse(request, "admin/lessons/edit.html", context | (extra_context or {}))


ACTIONS: dict[str, Any] = {
    "save": save_draft,
    "replace": replace_draft,
    "check": check_draft,
    "publish": publish_draft,
    "merge": merge_in_editor,
    "discard": discard_draft,
}
