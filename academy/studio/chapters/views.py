"""The shop's overview, our design beside the student's, and the design document."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.site.refusals import Refused
from academy.studio import board
from academy.studio.chapters import designs, documents
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.pages import describe_place, read_chapter
from academy.studio.chapters.shops import Chapter, read_shop
from labs.catalog.studio.design import plain, read_design
from labs.studio.shop import make_start, read_solution
from labs.users import require_user


@require_safe
@never_cache
def overview(request: HttpRequest) -> HttpResponse:
    shop = read_shop(request.user)
    shown = shop.newest or shop.chapters[0]
    drawing = shown.passed.drawing if shown.passed else plain(make_start(shown.brief))
    picture = board.calm(board.picture("Your shop", drawing, shown.brief))
    return render(request, "studio/chapters/shop.html", {"shop": shop, "board": picture})


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def compare(request: HttpRequest, slug: str) -> HttpResponse:
    """A POST stores the student's sentences first."""
    shop, chapter = read_chapter(request, slug)
    if chapter.passed is None:
        messages.info(request, "You will see our design when yours has passed this chapter.")
        return redirect(chapter.url)
    page = describe_place(shop, chapter)
    if request.method == "POST":
        typed = {name: request.POST.get(name, "") for name in ("choice", "rejected", "cost")}
        try:
            designs.save_decision(require_user(request.user), slug, typed)
            return redirect("studio:compare", slug)
        except Refused as refused:
            page |= {"typed": typed, "refusal": str(refused)}
    page |= describe_designs(chapter, chapter.passed.drawing)
    return render(request, "studio/chapters/compare.html", page)


def describe_designs(chapter: Chapter, own: dict[str, Any]) -> dict[str, Any]:
    def draw(name: str, drawing: dict[str, Any]) -> dict[str, Any]:
        return board.calm(board.picture(name, drawing, chapter.brief))

    solution = read_solution(chapter.brief.slug)
    return {
        "own_board": draw("Your design", own),
        "solution": solution,
        "our_board": draw("Our design", plain(solution.design)),
        "differences": list_changes(read_design(own), solution.design),
        "alternative_board": draw("Another design", plain(solution.alternative)),
    }


@require_safe
@never_cache
def document(request: HttpRequest) -> HttpResponse:
    page = documents.describe_document(request.user)
    return render(request, "studio/chapters/document.html", page)
