"""The cards of incidents, and the pages and forms of a shift. In their addresses, `id` is the
shift and `pk` is its attempt, if it has one.
"""

import uuid
from collections.abc import Mapping
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.http import urlencode
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.classes.access import access, is_somebody
from academy.oncall import console, forms, pages, shifts
from academy.oncall.models import OWN, SOLVED, Shift
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.pages.lost_session import LoginNeeded
from academy.quizzes.schedules import visibility
from academy.site.refusals import Refused
from academy.web.local_addresses import keep_local
from labs import runs
from labs.catalog.studio import LAB, board
from labs.engine.errors import ParameterError
from labs.pages.cards import Card
from labs.studio.incidents import files, judge
from labs.studio.incidents.actions import split_by_machine, write_script
from labs.users import AnyUser, require_user

NOT_YOURS = "This night does not exist, or it is not yours."
LISTED_MAX = 10  # of a student's nights with one incident


def check_attempt(user: AnyUser, attempt: Attempt, or_staff: bool) -> None:
    """The staff of its class can look at an attempt that is over."""
    if attempt.user_id == user.pk:
        if why := visibility.why_closed(attempt, is_saving=True):
            raise Http404(why)
        return
    if not is_somebody(user):
        raise LoginNeeded(attempt.pk)
    school_class = attempt.school_class
    if not (or_staff and attempt.is_over and school_class and access(user, school_class).roster):
        raise Http404(NOT_YOURS)


def find_shift(user: AnyUser, id: uuid.UUID, pk: uuid.UUID | None, or_staff: bool = False) -> Shift:
    shift = get_object_or_404(Shift, pk=id, attempt=pk)
    if shift.attempt:
        check_attempt(user, shift.attempt, or_staff)
    elif shift.user_id != user.pk:
        raise Http404(NOT_YOURS)
    return shift


def list_cards(user: AnyUser) -> list[Card]:
    own = Shift.objects.filter(user=user.pk).values_list("slug", flat=True)
    started, solved = set(own), set(own.filter(OWN, SOLVED))
    return [
        Card(
            kind="incident",
            slug=slug,
            url=reverse("oncall:incident", args=[slug]),
            title=incident.title,
            summary=incident.summary,
            state="Solved" if slug in solved else "Started" if slug in started else "",
            done=slug in solved,
        )
        for slug, incident in files.load_library().items()
    ]


def find_incident(slug: str) -> files.Incident:
    if slug not in files.load_library():
        raise Http404("There is no such incident.")
    return files.load_library()[slug]


@require_safe
@never_cache
def show_incident(request: HttpRequest, slug: str) -> HttpResponse:
    incident = find_incident(slug)
    own = Shift.objects.filter(OWN, user=request.user.pk, slug=slug)
    nights = own.only("attempt", "created_at", "post_mortem", "verdict")[:LISTED_MAX]
    page = {"slug": slug, "title": incident.title, "summary": incident.summary, "nights": nights}
    return render(
        request, "oncall/incident.html", page | {"is_introductory": incident.introductory}
    )


@require_POST
def start(request: HttpRequest) -> HttpResponse:
    slug = request.POST.get("incident", "")
    find_incident(slug)
    try:
        return redirect(shifts.start(ensure_user(request), slug))
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("practice", "incidents")


@require_safe
@never_cache
def open_answer(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Leads from a question of an attempt to its night."""
    item = get_object_or_404(AttemptItem, attempt=pk, slot=slot, dealt__has_key="incident")
    attempt, slug = item.attempt, item.dealt["incident"]
    check_attempt(request.user, attempt, or_staff=True)
    if attempt.state != State.IN_PROGRESS:
        return redirect(get_object_or_404(Shift, attempt=attempt, slug=slug))
    try:
        return redirect(shifts.start(require_user(request.user), slug, attempt))
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:attempt", pk)


@require_safe
@never_cache
def show_shift(request: HttpRequest, id: uuid.UUID, pk: uuid.UUID | None = None) -> HttpResponse:
    return pages.render_night(request, find_shift(request.user, id, pk, or_staff=True))


@require_POST
def act(request: HttpRequest, id: uuid.UUID, pk: uuid.UUID | None = None) -> HttpResponse:
    shift, form = find_shift(request.user, id, pk), request.POST
    query = {"at": form.get("of", "")[:40], "acted": ""}  # which moves the focus to the status
    try:
        if form.get("what") == "again":
            shifts.try_again(shift)
        else:
            shifts.act(shift, form)
    except (ParameterError, Refused) as error:
        messages.error(request, str(error))
        query["tab"] = form.get("tab", "")[:20]
        query |= find_edits(shift, form)
    return redirect(f"{shift.get_absolute_url()}?{urlencode(query)}")


def find_edits(shift: Shift, form: Mapping[str, Any]) -> dict[str, str]:
    """What was typed into the settings, so that the form still has it after a refusal."""
    design = write_script(shift.plan, shift.taken).design
    groups = forms.list_settings(design, shift.plan.brief, form.get("of", ""))
    usual = {field["key"]: field["value"] for group in groups for field in group["fields"]}
    return {key: form[key][:20] for key, value in usual.items() if form.get(key, value) != value}


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def write_post_mortem(
    request: HttpRequest, id: uuid.UUID, pk: uuid.UUID | None = None
) -> HttpResponse:
    shift, refusal = find_shift(request.user, id, pk), ""
    if shift.is_at_shop:
        return redirect(shift)
    if request.method == "POST":
        try:
            shifts.hand_in(shift, request.POST)
        except ParameterError as error:
            refusal = str(error)
        except Refused as refused:
            messages.error(request, str(refused))
        if not refusal:
            return redirect(shift)
    elif not pages.is_open(shift):
        return redirect(shift)
    design = shift.variant.design
    page = {
        "changes": console.list_changes(shift),
        "done": [console.describe_action(one, design) for one in shift.taken if one.what != "wait"],
        "amplifiers": [label.split(": ") for label in judge.list_amplifiers(design)],
        "groups": forms.fill_settings(forms.list_settings(design, shift.plan.brief), request.POST),
        "sent": request.POST,
        "refusal": refusal,
        "points": judge.PARTS,
        "rules": shift.variant.rules,
    }
    if shift.offers_choices:
        page["questions"] = forms.list_questions(shift.variant, request.POST)
        return pages.render_page(request, "short_post_mortem", shift, page)
    return pages.render_page(request, "post_mortem", shift, page)


@require_POST
def leave_judging(request: HttpRequest, id: uuid.UUID, pk: uuid.UUID | None = None) -> HttpResponse:
    """Leads on while the post-mortem is judged, with a link back to its debrief."""
    shift = find_shift(request.user, id, pk)
    words = 'Your post-mortem is being judged. <a href="{}">Open its debrief</a> when you like.'
    messages.info(request, format_html(words, shift.get_absolute_url()))
    return redirect(keep_local(request.POST.get("next", "")) or "progress")


@require_POST
def watch(request: HttpRequest, id: uuid.UUID, pk: uuid.UUID | None = None) -> HttpResponse:
    """The night becomes an ordinary run, which shows everything. So it needs the debrief."""
    shift = find_shift(request.user, id, pk, or_staff=True)
    if not (shift.verdict and pages.may_see_debrief(request.user, shift)):
        raise Http404("The night opens with the debrief.")
    variant, user = shift.plan, require_user(request.user)
    commands = split_by_machine(write_script(variant, shift.taken).commands)
    parameters = board.parameters(variant.design, variant.brief)
    try:
        with transaction.atomic():
            run = runs.create(user, LAB.slug, parameters=parameters, seed=variant.seed)
            for at, (minute, action, args) in enumerate(commands):
                command: dict[str, Any] = {"at_us": minute * 10**6, "action": action, "args": args}
                runs.append(
                    user, run.pk, client_id=uuid.uuid4(), revision=at, branch=False, **command
                )
    except runs.RunRequestRefused as refused:
        messages.error(request, refused.text)
        return redirect(shift)
    messages.info(
        request,
        f"This is the night of “{variant.title}”, with its faults and your actions. "
        "Each second here is a minute of the night.",
    )
    return redirect("labs:run", run.pk)
