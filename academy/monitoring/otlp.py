"""Sends finished traces to an OpenTelemetry collector, as OTLP over HTTP in its JSON encoding."""

import hashlib
import logging
import time
from typing import Any
from urllib.parse import unquote

from django.conf import settings

from academy.monitoring import traces
from academy.monitoring.traces import Step, Trace
from academy.web import outside
from labs.live import stream, telemetry

log = logging.getLogger(__name__)

CURSOR = "telemetry:exported"
SETTLED_SECONDS = 15  # by then all processes have flushed their spans of a command
TRACES_MAX = 1_500  # in one request
ANSWER_SECONDS = 3
INTERNAL, SERVER = 1, 2  # kinds of span


def export() -> None:
    """What the collector does not take is sent again the next time, while Redis still has it."""
    cursor: Any = stream.connection().get(CURSOR)
    settled = time.time() - SETTLED_SECONDS
    due = [one for one in traces.since(float(cursor or 0)) if one.stored <= settled][-TRACES_MAX:]
    if not due:
        return
    try:
        post(message(due))
    except (OSError, ValueError) as error:
        # The text of the error may quote the address or a header, and both may hold a key.
        why = getattr(getattr(error, "response", None), "status_code", type(error).__name__)
        log.warning("The collector at OTEL_EXPORTER_OTLP_ENDPOINT took no traces: %s", why)
    else:
        stream.connection().set(CURSOR, due[0].stored, ex=telemetry.KEEP_SECONDS)


def post(body: dict[str, Any]) -> None:
    from academy.web.outside_http import Session

    url = f"{settings.OTEL_EXPORTER_OTLP_ENDPOINT.rstrip('/')}/v1/traces"
    pairs = (pair.partition("=") for pair in settings.OTEL_EXPORTER_OTLP_HEADERS.split(",") if pair)
    headers = {name.strip(): unquote(value.strip()) for name, _, value in pairs}
    with outside.call("the collector", ANSWER_SECONDS), Session() as session:
        # A redirect would take the headers, which may hold a key, to another host.
        session.post(url, json=body, headers=headers, allow_redirects=False).raise_for_status()


def message(due: list[Trace]) -> dict[str, Any]:
    spans = [span(trace, step) for trace in due for step in (trace.whole, *trace.steps)]
    resource = {"attributes": attributes({"service.name": "academy"})}
    scope = {"scope": {"name": "academy.monitoring"}, "spans": spans}
    return {"resourceSpans": [{"resource": resource, "scopeSpans": [scope]}]}


def span(trace: Trace, step: Step) -> dict[str, Any]:
    is_root = step is trace.whole
    about = {"academy.run": trace.run, "academy.revision": trace.revision} if is_root else {}
    return {
        "traceId": trace.id,
        "spanId": span_id(trace, step),
        "parentSpanId": "" if is_root else span_id(trace, trace.whole),
        "name": step.name,
        "kind": SERVER if is_root else INTERNAL,
        "startTimeUnixNano": str(int(step.began * 1e9)),
        "endTimeUnixNano": str(int(step.ended * 1e9)),
        "attributes": attributes({**about, "academy.process": step.process}),
    }


def span_id(trace: Trace, step: Step) -> str:
    return hashlib.sha256(f"{trace.id}/{step.name}".encode()).hexdigest()[:16]


def attributes(values: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"key": key, "value": {"stringValue": str(value)}} for key, value in values.items()]
