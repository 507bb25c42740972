"""Metrics, charts and traces, from what processes put into a real Redis."""

import json
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import redis
from prometheus_client.parser import text_string_to_metric_families

from academy.monitoring import history, otlp, snapshots, traces
from academy.version import VERSION
from labs import runs
from labs.live import stream, telemetry
from labs.live.telemetry import flush
from tests import clock

BEARER = {"Authorization": "Bearer sesame"}
FORKING_WORKER = """
import os
from labs.live import telemetry

telemetry.FLUSH_SECONDS = 3600
telemetry.observe("slice", 100)  # the children must not report it again
telemetry.stream.connection().ping()
for labs, slice_s in (["a", "b"], 0.01), (["b", "c"], 0.02):
    if not os.fork():
        telemetry.gauge("live_labs", lambda: labs)
        telemetry.gauge("players", lambda: 5)
        telemetry.observe("slice", slice_s)
        break
    os.wait()
telemetry.flush()
os._exit(0)
"""


@pytest.fixture(autouse=True)
def unmeasured(db, settings, monkeypatch):
    """Without what this process has measured before."""
    clock.follow_machine()
    settings.METRICS_TOKEN = "sesame"
    flush()
    monkeypatch.setattr(telemetry, "flush", lambda: None)
    monkeypatch.setattr(telemetry._gathered, "gauges", {})
    stream.connection().flushdb()


def scraped(client):
    families = text_string_to_metric_families(client.get("/metrics", headers=BEARER).text)
    return {(one.name, *one.labels.values()): one.value for f in families for one in f.samples}


def test_processes_add_up_and_a_dead_one_leaves_only_its_counts(client, monkeypatch, checkout):
    command = [sys.executable, "-c", FORKING_WORKER]
    subprocess.run(command, cwd=checkout, check=True, timeout=60)
    found = scraped(client)
    assert (found["academy_live_labs",], found["academy_players",]) == (3, 10)
    buckets = [found["academy_slice_seconds_bucket", le] for le in ("0.01", "0.025", "+Inf")]
    assert buckets == [1, 2, 3]
    monkeypatch.setattr(snapshots, "SILENT_SECONDS", 0)
    found = scraped(client)
    assert (found["academy_players",], found["academy_slice_seconds_count",]) == (0, 3)


def test_the_length_of_a_queue_is_what_celery_has_put_there(client, monkeypatch, settings):
    from academy.monitoring.tasks import sample

    routed = {route["queue"] for route in settings.CELERY_TASK_ROUTES.values()}
    assert routed <= set(snapshots.QUEUES)
    monkeypatch.setattr(snapshots, "QUEUES", ("unserved",))
    for _ in range(2):
        sample.apply_async(queue="unserved")
    assert scraped(client)["academy_queue_length", "unserved"] == 2


@pytest.mark.quick
def test_only_administrators_and_the_token_get_in(client, as_user, instructor, settings):
    for path in ("/monitoring/", "/monitoring/series/"):
        assert client.get(path, headers=BEARER).status_code == 302
        assert as_user(instructor).get(path).status_code == 403
    assert as_user(instructor).get("/metrics").status_code == 401
    for token, sent in (("sesame", "Bearer é"), ("sesame", "Basic sesame"), ("", "Bearer ")):
        settings.METRICS_TOKEN = token
        assert client.get("/metrics", headers={"Authorization": sent}).status_code == 401


@pytest.mark.quick
def test_the_page_shows_the_version(as_user, administrator):
    assert f"Academy {VERSION}" in as_user(administrator).get("/monitoring/").text


def test_without_redis_the_pages_say_so(as_user, administrator, monkeypatch, tmp_path):
    nobody = redis.Redis.from_url(f"unix://{tmp_path}/none")
    monkeypatch.setattr(stream, "connection", lambda: nobody)
    for path in ("/metrics", "/monitoring/", "/monitoring/series/"):
        answer = as_user(administrator).get(path)
        assert (answer.status_code, "Redis does not answer" in answer.text) == (503, True)


def test_a_chart_shows_what_was_added_since_the_sample_before():
    telemetry.observe("slice", 20)
    flush()
    history.record()
    for name in ("slice", "slice", "stall"):
        telemetry.observe(name, 0.07)
    flush()
    later = snapshots.Snapshot(time.time() + 600, {}, {}, snapshots.histograms())
    charts = {one.title: one.series for one in history.charts(history.recent(later, 900))}
    assert charts["Slice time"] == {"median": [None, 75], "p95": [None, 97.5]}
    assert charts["Stalls"] == {"stalls": [None, 0.1]}
    assert history.increase([5, 1], [2, 3]) == [2, 3], "Redis began again"


@pytest.fixture
def trace(alice):
    run = runs.create(alice, "raft", "steady")
    run.commands.create(seq=1, at_us=1, action="crash")
    for stage in ("store", "compute", "deliver"):
        telemetry.span(run.pk, 1, stage, time.time())
        flush()
    telemetry.waited(run.pk, 1, 40)
    telemetry.waited(run.pk, 2, 40)  # there is no such command
    flush()
    (found,) = traces.since(0)
    return found


def test_the_page_shows_a_trace_without_the_students_name(trace, as_user, administrator):
    assert [one.name for one in trace.steps] == ["click", "store", "queue", "compute", "deliver"]
    page = as_user(administrator).get("/monitoring/?minutes=many").text
    assert all(words in page for words in (trace.id, "raft: crash", "40.0 ms"))
    assert "alice" not in page


def test_a_trace_is_exported_until_the_collector_has_taken_it(trace, settings, monkeypatch):
    received = []

    class Collector(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            received.append((self.path, self.headers["Authorization"], body))
            self.send_response(503 if len(received) == 1 else 200)
            self.end_headers()

    monkeypatch.setattr(otlp, "SETTLED_SECONDS", 0)
    with HTTPServer(("127.0.0.1", 0), Collector) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        settings.OTEL_EXPORTER_OTLP_ENDPOINT = f"http://127.0.0.1:{server.server_port}/"
        settings.OTEL_EXPORTER_OTLP_HEADERS = "Authorization=Basic%20a2V5=="
        for _ in range(3):
            otlp.export()
        server.shutdown()
    refused, taken = received
    assert refused == taken
    assert taken[:2] == ("/v1/traces", "Basic a2V5==")
    root, *steps = taken[2]["resourceSpans"][0]["scopeSpans"][0]["spans"]
    assert {(one["traceId"], one["parentSpanId"]) for one in steps} == {(trace.id, root["spanId"])}
