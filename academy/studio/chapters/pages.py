"""The page of a chapter, before it is begun and with the student's design."""

from contextlib import suppress
from typing import Any
from urllib.parse import quote

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render

from academy.accounts.guests import ensure_user
from academy.site.refusals import Refused
from academy.studio import board, judgements
from academy.studio.chapters import designs
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.novelties import list_novelties
from academy.studio.chapters.shops import Chapter, Shop, read_shop
from academy.studio.models import SENTENCE_MAX
from academy.studio.workspaces import Workspace
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read_design
from labs.studio.ladder import Open, list_open
from labs.studio.shop import make_start

TEMPLATE = "studio/chapters/chapter.html"
WORKBENCH = "workbench"  # in the query of a design: show it on the free canvas


def read_chapter(request: HttpRequest, slug: str) -> tuple[Shop, Chapter]:
    shop = read_shop(request.user)
    if chapter := shop.find(slug):
        return shop, chapter
    raise Http404("The shop has no such chapter.")


def describe_place(shop: Shop, chapter: Chapter) -> dict[str, Any]:
    return {
        "shop": shop,
        "chapter": chapter,
        "brief": chapter.brief,
        "previous": shop.find_previous(chapter),
        "following": shop.find_next(chapter),
        "sentence_max": SENTENCE_MAX,
    }


def show_opening(request: HttpRequest, brief: Brief) -> HttpResponse:
    """The story and the design that it will happen to, or the chapter's design if it is begun."""
    if design := designs.find_design(request.user, brief.slug):
        return redirect(design)
    shop, chapter = read_chapter(request, brief.slug)
    drawing = shop.find_first_drawing(chapter)
    boxes = read_design(drawing).boxes
    machines = [(one.id, one.title) for one in boxes if one.type.placed == "zones"]
    more = {
        "board": board.calm(board.picture("Your shop", drawing, brief)),
        "has_own_start": shop.find_own_start(chapter) is not None,
        "suspects": machines if brief.chapter and brief.chapter.predicts else [],
    }
    return render(request, TEMPLATE, describe_place(shop, chapter) | more)


def begin(request: HttpRequest, brief: Brief) -> HttpResponse:
    """The judge tries the design as it arrives, because one that already survives has passed."""
    design, is_new = designs.begin_chapter(ensure_user(request), brief)
    url = design.get_absolute_url()
    if is_new:
        with suppress(Refused):  # the student can ask when the queue has room
            judgements.ask(Workspace(design.user, design, url, is_own=True))
    predicted = request.POST.get("predicted", "")[:100]
    return redirect(f"{url}#watch" + f"={quote(predicted)}" * bool(predicted))


def has_chapter_page(request: HttpRequest, workspace: Workspace) -> bool:
    """Copies of a chapter's design, and answers that are over, open in the studio."""
    design = workspace.design
    is_chapter = design.is_chapter or (design.item and workspace.task.brief.chapter)
    return bool(is_chapter and workspace.can_change and WORKBENCH not in request.GET)


def show_design(request: HttpRequest, workspace: Workspace, page: dict[str, Any]) -> HttpResponse:
    """`page` is the context of the studio's own page."""
    shop, chapter = read_chapter(request, workspace.design.slug)
    brief, previous = workspace.task.brief, shop.find_previous(chapter)
    own, ours = shop.find_own_start(chapter), make_start(chapter.brief)
    earlier = list_open(previous.brief) if previous else None
    if earlier:  # a provider is delivered, so the student has none to add
        earlier = Open((*earlier.parts, "provider"), (*earlier.settings, "provider.provider"))
    design = read_design(workspace.drawing)
    is_untouched = design == own
    assert brief.chapter
    shown = board.limit_to_chapter(board.data(workspace), brief.chapter, list_open(brief), earlier)
    passed = chapter.passed.drawing if chapter.passed and not workspace.design.item else None
    more = {
        "brief": brief,
        "board": shown,
        "hints": brief.chapter.hints[:-1],  # the last one names the moves, and is asked for
        "novelties": list_novelties(brief) if previous else [],
        "starts": {"own": own and plain(own), "ours": plain(ours), "passed": passed},
        "has_own_start": own is not None,
        "began_as_ours": own and not chapter.passed and shop.find_origin(chapter, design) != own,
        # The judge has tried the design as it arrived, but the student should think first.
        "is_unasked": not (workspace.design.item or workspace.revision or chapter.passed),
        "is_untouched": is_untouched,
        "head_start": list_changes(ours, own) if is_untouched and own else [],
    }
    return render(request, TEMPLATE, page | describe_place(shop, chapter) | more)
