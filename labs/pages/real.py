"""What a page adds to the player's context for a lab on real servers."""

from collections.abc import Mapping
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.cache import cache_control
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_GET

from labs import catalog
from labs.pages.panels import FIGURE, with_imports
from labs.pages.pictures import find_picture
from labs.real import demonstrations, registry
from labs.real.definition import RealLab
from labs.runs import real_queue
from labs.users import AnyUser

ENTRY = "player/real.js"


def view_context(user: AnyUser, lab: RealLab, figure: Mapping[str, Any]) -> dict[str, Any]:
    """It replaces the same names in the context of a simulated lab."""
    picture = find_picture(lab.slug, figure["picture"])
    needed = dict.fromkeys((*with_imports(ENTRY), *with_imports(picture.module)))
    shown = lab.demonstrations[figure["name"]]
    twin = next((one for one in lab.twins if one.scenario == shown), None) or next(
        iter(lab.twins), None
    )
    return {
        "real": True,
        "entry": ENTRY,
        "preloaded": [module for module in needed if module not in with_imports(FIGURE)],
        "panel_sheets": ["css/real.css"],
        "beginning_url": reverse("labs:demonstration", args=[lab.slug, figure["name"]]),
        "why_not": real_queue.why_not(user),
        "twin_link": twin
        and {
            "url": f"{reverse('labs:lab', args=[twin.lab])}?figure={twin.figure}",
            "words": f"Compare with the simulation: {catalog.find(twin.lab).title}",
        },
    }


def twin_link(slug: str, figure: Mapping[str, Any] | None) -> dict[str, str] | None:
    """From a figure of a simulated lab to the same experiment on a real system."""
    for lab, twin in registry.twins_of(slug, figure["name"]) if figure else ():
        return {
            "url": f"{reverse('labs:lab', args=[lab.slug])}?scenario={twin.scenario}#start",
            "words": f"Repeat this experiment on real {lab.programs[0].title}",
        }
    return None


@require_GET
@gzip_page
@cache_control(max_age=300)
def demonstration(request: HttpRequest, slug: str, figure: str) -> HttpResponse:
    """The frames of the recording that is shipped with a figure. Public, as the lab is."""
    lab = registry.labs().get(slug)
    if lab is None or figure not in lab.demonstrations:
        raise Http404("There is no such recording.")
    frames = demonstrations.frames(lab, figure)
    return HttpResponse(f"[{','.join(frames)}]", content_type="application/json")
