"""Metrics for Prometheus, the status for outside monitors, and the page for administrators."""

import time
from collections.abc import Callable
from datetime import UTC, datetime
from functools import wraps
from typing import Any

import msgspec
from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils.crypto import constant_time_compare
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_safe
from redis.exceptions import RedisError

from academy.backups.status import read_status
from academy.monitoring import history, snapshots, traces
from academy.monitoring.alerts.state import load_state
from academy.monitoring.alerts.watcher import is_stale
from academy.version import VERSION
from labs.models import RunCommand

PERIODS = {"15": "15 minutes", "60": "1 hour", "180": "3 hours"}
TRACES_MAX = 20
SPAN_BATCHES_MAX = 150  # that a page reads: on a full site, about the last minute
TEXT = "text/plain"


@require_GET
@never_cache
def metrics(request: HttpRequest) -> HttpResponse:
    if not (has_token(request) or request.user.is_superuser):
        refusal = "Send METRICS_TOKEN as a bearer token, or log in as an administrator.\n"
        return HttpResponse(refusal, TEXT, 401, headers={"WWW-Authenticate": "Bearer"})
    # Only a site that is scraped pays for loading the client library.
    from academy.monitoring.prometheus import exposition

    try:
        return HttpResponse(*exposition(snapshots.take(), request.headers.get("Accept", "")))
    except RedisError:
        return HttpResponse("Redis does not answer.\n", TEXT, 503)


@require_safe
@never_cache
def report_status(request: HttpRequest) -> HttpResponse:
    """Anybody may ask, so it gives no details. Checks that have stopped count as a warning."""
    state = load_state()
    if state.active or is_stale(state):
        return HttpResponse("warning\n", TEXT, 503)
    return HttpResponse("ok\n", TEXT)


def has_token(request: HttpRequest) -> bool:
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    wanted = settings.METRICS_TOKEN
    return bool(wanted) and scheme.lower() == "bearer" and constant_time_compare(token, wanted)


def for_administrators(view: Callable[[HttpRequest], HttpResponse]) -> Any:
    @wraps(view)
    def guarded(request: HttpRequest) -> HttpResponse:
        if not request.user.is_superuser:
            raise PermissionDenied("Only administrators see the monitoring of the site.")
        return view(request)

    return login_required(require_GET(never_cache(guarded)))


@for_administrators
def page(request: HttpRequest) -> HttpResponse:
    minutes, newest = period_of(request), request.GET.get("order") == "newest"
    context: dict[str, Any] = {"periods": PERIODS, "minutes": minutes, "newest": newest}
    context["version"] = VERSION
    context |= {"alerts": load_state(), "has_mail_server": bool(settings.MAIL_HOST)}
    try:
        context |= {"backup": read_status(), "backups_max": settings.BACKUP_KEEP}
        context |= chart_data(60 * int(minutes)) | trace_rows(60 * int(minutes), newest)
    except RedisError:
        return render(request, "monitoring/page.html", context, status=503)
    return render(request, "monitoring/page.html", context)


@for_administrators
def series(request: HttpRequest) -> HttpResponse:
    try:
        return JsonResponse(chart_data(60 * int(period_of(request))))
    except RedisError:
        return JsonResponse({"text": "Redis does not answer."}, status=503)


def period_of(request: HttpRequest) -> str:
    asked = request.GET.get("minutes", "")
    return asked if asked in PERIODS else "15"


def chart_data(seconds: int) -> dict[str, Any]:
    samples = history.recent(snapshots.take(), seconds)
    charts = msgspec.to_builtins(history.charts(samples))
    return {"times": [one.at for one in samples], "charts": charts}


def trace_rows(seconds: int, newest: bool) -> dict[str, Any]:
    found = traces.since(time.time() - seconds, SPAN_BATCHES_MAX)
    shown = (found if newest else sorted(found, key=lambda one: -one.whole.ms))[:TRACES_MAX]
    commands = RunCommand.objects.filter(
        run__in=[one.run for one in shown], seq__in=[one.revision for one in shown]
    ).values_list("run", "seq", "run__lab", "action")
    names = {(run, seq): f"{lab}: {action}" for run, seq, lab, action in commands}
    rows = [
        (one, names.get((one.run, one.revision)), datetime.fromtimestamp(one.stored, UTC))
        for one in shown
    ]
    return {"traces": rows, "traced": len(found)}
