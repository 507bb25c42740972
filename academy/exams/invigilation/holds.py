"""While a student writes in a room, their account gets only the exam and what its questions need.

Whatever is not named here is closed, so a new page is closed by default. This only takes rights
away: every view that it lets through still checks who is asking.
"""

import re
import uuid
from collections.abc import Callable

from django.conf import settings
from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, JsonResponse
from django.urls import reverse
from django_htmx.http import HttpResponseClientRedirect

from academy.accounts.middleware import OPEN_IN_EXAMS, View
from academy.accounts.redirects import is_from_script
from academy.exercises.models import Submission
from academy.quizzes.attempts import devices
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.rooms.writers import Writing, find_writing
from academy.studio.models import Design
from labs.models import Run
from labs.places import Kind, match_places

CLOSED = "You are writing an exam, so the rest of the site is closed until you submit it."
ID = r"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"
# The clock of another attempt tells its page that it was reopened.
HARMLESS = re.compile(
    rf"/(?:healthz|readyz|statusz|favicon\.ico|logo\.png|lti/jwks/"
    rf"|labs/[^/]+/pictures/[^/]+|attempts/{ID}/clock/)"
)
# Under the attempt's address: the page that asks for the code, and the answers that are set aside.
FOR_ANY_DEVICE = re.compile(r"|(?:submit|drafts|\d+/(?:draft|upload|code/save|design/save))/")


def hold_writers(get_response: View) -> View:
    def middleware(request: HttpRequest) -> HttpResponse:
        has_session = settings.SESSION_COOKIE_NAME in request.COOKIES
        writing = request.__dict__["writing"] = find_writing(request.user) if has_session else None
        if writing and not is_open(request, writing):
            return send_to_exam(request, writing)
        with devices.recognise(request.COOKIES):
            return devices.send_cookie(request, get_response(request))

    return middleware


def is_open(request: HttpRequest, writing: Writing) -> bool:
    path, attempt = request.path_info, writing["attempt"]
    is_writer = devices.identify(request.COOKIES) == writing["device"]
    if path.startswith(OPEN_IN_EXAMS) or HARMLESS.fullmatch(path):
        return True
    if (rest := path.removeprefix(f"/attempts/{attempt}/")) != path:
        is_sent = request.method == "POST" or not rest
        return is_writer or (is_sent and bool(FOR_ANY_DEVICE.fullmatch(rest)))
    if path in ("/ask/", f"/ask/replies/{attempt}/"):  # other threads could hold prepared notes
        place = request.GET.get("place", "")
        return not place or place.startswith(f"attempt:{attempt}:")
    return is_needed(path, writing) if is_writer else is_moving(request, writing)


def is_moving(request: HttpRequest, writing: Writing) -> bool:
    """Another device may send the code, but only for the exam that is being written."""
    match = re.fullmatch(r"/quizzes/([^/]+)/begin/", request.path_info)
    if not match:
        return False
    same = Attempt.objects.filter(pk=writing["attempt"], quiz__name=match[1])
    return request.POST.get("class", "") in map(str, same.values_list("school_class", flat=True))


def is_needed(path: str, writing: Writing) -> bool:
    """Whether a question of the exam needs this page or socket."""
    return any(
        (match := re.fullmatch(pattern, path)) and belongs(uuid.UUID(writing["attempt"]), match[1])
        for pattern, belongs in NEEDS.items()
    )


def select_runs(attempt: uuid.UUID) -> QuerySet[Run]:
    """Those of its challenges, designs and programs, with their branches."""
    designs = Design.objects.filter(item__attempt=attempt).values_list("pk", flat=True)
    belongs = Q(pk__in=Submission.objects.filter(item__attempt=attempt).values("run"))
    for kind, key in ((Kind.ATTEMPT, attempt), *((Kind.DESIGN, pk) for pk in designs)):
        belongs |= match_places(kind, key) | match_places(kind, key, "parent__place")
    return Run.objects.filter(belongs, owner__attempts=attempt)


def has_run(attempt: uuid.UUID, run: str) -> bool:
    return select_runs(attempt).filter(pk=run).exists()


def has_lab(attempt: uuid.UUID, slug: str) -> bool:
    return select_runs(attempt).filter(lab=slug).exists()


def has_design(attempt: uuid.UUID, design: str) -> bool:
    return Design.objects.filter(pk=design, item__attempt=attempt).exists()


def has_file(attempt: uuid.UUID, name: str) -> bool:
    items = AttemptItem.objects.filter(attempt=attempt)
    return items.filter(question_version__source__contains=f"media:{name}").exists()


NEEDS: dict[str, Callable[[uuid.UUID, str], bool]] = {
    r"/media/([^/]+)": has_file,
    r"/labs/([^/]+)/(?:source|subjects)/": has_lab,
    rf"(?:/ws)?/runs/{ID}/(?:(?:family|requests|end)/)?": has_run,
    rf"/studio/designs/{ID}/(?:(?:run|player|save|estimate|judge|judgement|watch)/)?": has_design,
}


def send_to_exam(request: HttpRequest, writing: Writing) -> HttpResponse:
    """A script is not redirected, because it would take the exam's page for a success."""
    url = reverse("quizzes:attempt", args=[writing["attempt"]])
    if "HX-Request" in request.headers:
        return HttpResponseClientRedirect(url)
    if is_from_script(request) or request.headers.get("Sec-Fetch-Mode", "navigate") != "navigate":
        return JsonResponse({"code": "denied", "text": CLOSED, "url": url}, status=423)
    return HttpResponseRedirect(url)
