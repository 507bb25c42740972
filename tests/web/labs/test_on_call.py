"""A shift from the page to the debrief, and who may see what."""

import json
import re
from importlib import import_module

import pytest
from django.apps import apps
from django.core.management import CommandError, call_command

from academy.jobs.models import Job
from academy.learning.completion import Completion
from academy.oncall import charts, console, forms, shifts
from academy.oncall.models import Shift
from academy.privacy import export
from labs.engine.errors import ParameterError
from labs.models import Run
from labs.studio.incidents import files, judge, telemetry
from lessons.content.route_lines import Line
from lessons.routes import steps
from tests.job_cases import retry_to_the_end, work_off

pytestmark = pytest.mark.slow


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)


@pytest.fixture
def shift(hers, monkeypatch):
    monkeypatch.setattr(shifts, "draw_seed", lambda: 1)
    assert "about to ring" in hers.post("/on-call/start/", {"incident": "shop"}, follow=True).text
    work_off("live")
    return Shift.objects.get()


def test_a_night_is_restored_explained_and_replayed(hers, alice, shift, monkeypatch):
    url, variant = shift.get_absolute_url(), shift.variant
    wire = variant.incident.amplifier.of
    for _ in range(2):  # a double click acts once
        hers.post(f"{url}act/", {"turn": 0, "what": "set", f"{wire}.attempts": "1"})
        work_off("live")
    assert len(hers.get(url).context["done"]) == 1
    labels = {one: label for label, one in judge.list_amplifiers(variant.design).items()}
    answer = {"trigger": variant.trigger, "amplifier": labels[variant.incident.amplifier]}
    assert "at least one setting" in hers.post(f"{url}post-mortem/", answer).text
    everywhere = {f"{one}-to-{one}-db.attempts": "1" for one in variant.incident.names[:2]}
    assert "several services" in hers.post(f"{url}post-mortem/", answer | everywhere).text
    hers.post(f"{url}post-mortem/", answer | {f"{wire}.budget_percent": "10"})
    replay, replayed = judge.replay, []

    def die_once(night):
        replayed.append(night)
        assert len(replayed) != 3, "the worker is lost"
        return replay(night)

    monkeypatch.setattr(judge, "replay", die_once)
    retry_to_the_end("default")
    shift.refresh_from_db()
    assert len(replayed) == len(shift.replays) + 1
    step = steps.find_step(Line("incident", "shop"), ())
    assert Completion([alice.pk]).find_goal(step, {}).reached_at(alice.pk)
    introduction = steps.find_step(Line("incident", "five-minutes"), ())
    assert Completion([alice.pk]).find_goal(introduction, {}).reached_at(alice.pk)
    assert shift.verdict["diagnosis"]["mark"] == 100
    assert shift.verdict["restoration"]["mark"] >= 80
    calm, jumpy = (
        hers.get(url, {"signal": "errors", "threshold": 3, "window": window}).text
        for window in (3, 1)
    )
    assert "metastable" in calm
    assert "Detected" in calm
    assert ("0 false alarms" in calm, "0 false alarms" in jumpy) == (True, False)
    assert str(hers.post(f"{url}watch/").url).endswith(f"{Run.objects.get().pk}/")


@pytest.mark.quick
def test_a_short_post_mortem_takes_only_its_own_choices(hers, alice):
    url = hers.post("/on-call/start/", {"incident": "five-minutes"}).url + "post-mortem/"
    step = steps.find_step(Line("incident", "five-minutes"), ())
    assert not Completion([alice.pk]).find_goal(step, {}).reached_at(alice.pk)
    assert hers.get(url).text.count('name="cause"') == 4
    for cause in ("", "-1", "4"):
        assert "Choose an answer" in hers.post(url, {"trigger": 0, "cause": cause, "fix": 0}).text
    hers.post(url, {"trigger": 0, "cause": 3, "fix": 0})
    assert Shift.objects.get().post_mortem


@pytest.mark.full
def test_the_short_night_needs_two_clues(hers, monkeypatch):
    monkeypatch.setattr(shifts, "draw_seed", lambda: 1)
    url = hers.post("/on-call/start/", {"incident": "five-minutes"}).url
    hers.get(url)
    work_off("live")
    page = hers.get(url)
    [failing] = [service["name"] for service in page.context["services"] if service["failed"]]
    changes, times = page.context["changes"], re.findall(r"down\s+since ([\d:]+)", page.text)
    by_place = {change.get("index") for change in changes if failing in change.get("text", "")}
    by_time = {change.get("index") for change in changes if change.get("clock") in times}
    assert len(by_place) == len(by_time) == 2
    assert by_place & by_time == {Shift.objects.get().variant.trigger}


@pytest.mark.full
def test_every_lost_mark_is_explained(hers, shift, monkeypatch):
    monkeypatch.setattr(judge, "OTHER_NIGHTS", 1)
    url, variant = shift.get_absolute_url(), shift.variant
    healthy = variant.incident.lookalikes[0].of
    answer = {"trigger": (variant.trigger + 1) % 5, "amplifier": "gateway: a high limit per user"}
    hers.post(f"{url}post-mortem/", answer | {f"{healthy}.order": "newest-first"})
    assert hers.get(url, {"poll": ""})["HX-Retarget"] == "#progress"
    retry_to_the_end("default")
    text = hers.get(url).text
    assert text.count("of the requests still failed") == 4
    assert len(re.findall(f"common reason was [a-z ]+ {variant.incident.trigger.of}", text)) == 3
    assert "a service that was healthy" in text
    assert "four attempts for one request" in text


@pytest.mark.quick
def test_the_map_colours_only_the_users(hers, shift):
    boxes = hers.get(shift.get_absolute_url()).context["map"]["boxes"]
    assert {box["id"] for box in boxes if box["state"] != "neutral"} == {"users"}


@pytest.mark.full
def test_a_chart_is_described_by_its_steps():
    described = charts.describe_series([0, 0, 0, 48, 52, 50, 50, 1, 0], "%", 52)
    assert described == "0 % from 02:45, then 48 to 52 % from 02:48, then 0 to 1 % from 02:52"


@pytest.mark.full
def test_a_student_is_told_how_to_go_on_while_waiting(hers, shift):
    url = shift.get_absolute_url()
    hers.post(f"{url}act/", {"turn": 0, "what": "wait"})
    shift.refresh_from_db()
    shift.readings["metrics"][files.USERS]["errors"][-2:] = [20, 0]
    shift.save()
    assert "The error rate has fallen" in hers.get(url).text


@pytest.mark.full
def test_whoever_reads_on_during_the_judging_is_led_back(hers, shift, as_user, bob):
    url = shift.get_absolute_url()
    Shift.objects.update(post_mortem={"trigger": 0})
    assert "Read on in the meantime" in hers.get(url).text
    onward = hers.post(f"{url}leave/", {"next": "/runs/"}, follow=True)
    assert onward.redirect_chain == [("/runs/", 302)] and f'<a href="{url}">' in onward.text
    assert f'<a href="{url}">The debrief' in hers.get("/progress/").text
    assert "Debrief of the night" in hers.get("/on-call/incidents/shop/").text
    assert hers.post(f"{url}leave/", {"next": "//elsewhere.example/"})["Location"] == "/progress/"
    assert as_user(bob).post(f"{url}leave/").status_code == 404
    assert url not in as_user(bob).get("/progress/").text


def test_nothing_tells_the_trigger_from_a_decoy_before_the_debrief(hers, alice, shift):
    url = shift.get_absolute_url()
    places = [box.id for box in shift.variant.design.boxes]
    paths = [f"{url}?at={at}&tab={tab}" for at in places for tab in console.TABS]
    galleries = ("/practice/incidents/", "/on-call/incidents/shop/")

    def look():
        pages = [hers.get(path) for path in (*paths, f"{url}post-mortem/", *galleries)]
        assert {page.status_code for page in pages} == {200}
        texts = [page.text.partition("<main")[2].partition("</main>")[0] for page in pages]
        rows = json.dumps(list(export.shifts(alice)), default=str)
        return [
            re.sub(r'csrfmiddlewaretoken" value="\w+|began .* ago', "", text)
            for text in (*texts, rows)
        ]

    before, night = look(), shift.night
    other = {"of": "gateway", "name": "burst", "value": 9}
    night["seed"] += 1
    night["incident"] |= {"trigger": night["incident"]["decoys"][0], "amplifier": other, "fix": []}
    night["incident"]["debrief"] |= {"text": "x", "lesson": "x", "report": "x", "url": "https://x"}
    night["incident"]["debrief"]["evidence"] = {}
    for event in night["events"]:
        event.update(what="fail", of="gateway", amount=77, minutes=9)
    shift.save()
    assert look() == before
    assert hers.post(f"{url}watch/").status_code == 404


@pytest.mark.quick
def test_strangers_and_bad_forms_change_nothing(hers, shift, as_user, bob, client):
    url = shift.get_absolute_url()
    for stranger in (as_user(bob), client):
        assert stranger.get(url).status_code == 404
        for path in ("act/", "post-mortem/", "watch/"):
            assert stranger.post(url + path, {"turn": 0, "what": "wait"}).status_code == 404
    for form in (
        {"what": "dance"},
        {"what": "rollback", "value": 9},
        {"what": "redeploy", "value": 0},
        {"what": "restart", "of": "users"},
        {"what": "shed", "value": 100},
        {"what": "set", "search.machines": "99"},
        {"what": "set", "search.size": "on"},
    ):
        assert "message error" in hers.post(f"{url}act/", form | {"turn": 0}, follow=True).text
    assert Shift.objects.get().actions == []


@pytest.mark.quick
@pytest.mark.parametrize("text", ["99999", "-1", "1.5"])
def test_a_bad_value_is_refused_in_the_words_of_the_form(text):
    variant = files.pick_variant(files.load_library()["shop"], 1)
    wire = next(one for one in variant.design.wires if one.id == variant.incident.amplifier.of)
    with pytest.raises(ParameterError) as refused:
        forms.read_settings({f"{wire.id}.attempts": text}, variant.design, variant)
    assert str(refused.value) == (
        f"Calls from {wire.source} to {wire.target}: "
        f"Attempts must be a whole number from 1 to 4; got '{text}'."
    )


@pytest.mark.full
def test_the_check_refuses_an_incident_whose_trigger_is_harmless(tmp_path, capsys):
    text = (files.LIBRARY / "1-first-night.yaml").read_text().replace("amount: 100", "amount: 1")
    (tmp_path / "mild.yaml").write_text(text)
    with pytest.raises(CommandError):
        call_command("incidents", tmp_path / "mild.yaml", "--check", "--json")
    assert json.loads(capsys.readouterr().out)["outage"] is False


def test_a_turn_that_was_given_up_can_be_tried_again(hers, shift, monkeypatch):
    url = shift.get_absolute_url()
    hers.post(f"{url}act/", {"turn": 0, "what": "wait"})
    assert hers.get(url, {"poll": ""}).status_code == 204
    with monkeypatch.context() as broken:
        broken.setattr(telemetry, "observe", None)
        retry_to_the_end("live")
    assert "Try again" in hers.get(url, {"poll": ""}).text
    hers.post(f"{url}act/", {"what": "again"})
    work_off("live")
    assert hers.get(url).context["clock"] == "03:04"


@pytest.mark.full
def test_the_address_that_a_page_polls_does_not_grow(hers, shift):
    Shift.objects.update(post_mortem={"trigger": 0})
    url = shift.get_absolute_url()
    assert f'hx-get="{url}?at=users"' in hers.get(url, {"at": "users", "poll": ""}).text


def test_a_night_from_before_an_upgrade_goes_on_without_its_file(hers, shift, monkeypatch):
    hers.post(f"{shift.get_absolute_url()}act/", {"turn": 0, "what": "wait"})
    incident = shift.night["incident"]
    incident["level"] = incident.pop("summary")
    del incident["lookalikes"]
    shift.save(update_fields=["night"])
    Job.objects.update(kind="shifts")
    import_module("academy.oncall.migrations.0003_stored_nights").convert_shifts(apps, None)
    monkeypatch.setattr(files, "load_library", dict)
    work_off("live")
    assert hers.get(shift.get_absolute_url()).context["clock"] == "03:04"


@pytest.fixture
def own_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("LESSONS_DIR", str(tmp_path))
    (tmp_path / "incidents").mkdir()
    files.read_folders.cache_clear()
    yield tmp_path / "incidents"
    files.read_folders.cache_clear()
    steps.list_cards.cache_clear()


@pytest.mark.full
def test_a_site_adds_an_incident_in_its_own_folder(hers, own_folder):
    text = (files.LIBRARY / "2-bank.yaml").read_text().replace("The bank", "The café")
    (own_folder / "7-cafe.yaml").write_text(text, encoding="utf-8-sig", newline="\r\n")
    (own_folder / "typo.yaml").write_text(text.replace("stall, of: $a", "stall, of: $d"))
    steps.list_cards.cache_clear()
    assert steps.find_step(Line("incident", "cafe"), ()).title == "The café"
    assert "typo" not in hers.get("/practice/incidents/").text
    assert "The café" in hers.post("/on-call/start/", {"incident": "cafe"}, follow=True).text
    with pytest.raises(CommandError, match=r"typo\.yaml: There is no component called \$d"):
        call_command("incidents")


@pytest.mark.full
def test_a_class_follows_the_night_that_its_instructor_presents(
    taught, instructor, alice, bob, hers, as_user, monkeypatch, django_capture_on_commit_callbacks
):
    school, staff, cued = taught(alice), as_user(instructor), []
    lecture = f"/classes/{school.pk}/lecture/"
    assert hers.post(f"{lecture}begin/", {"what": "/bank"}).status_code == 403
    staff.post(f"{lecture}begin/", {"what": "/bank"})
    url = Shift.objects.get(user=instructor).get_absolute_url()
    assert staff.get(lecture).url == url
    staff.post(f"{url}act/", {"turn": 0, "what": "wait"})
    monkeypatch.setattr("academy.lectures.cues.clear", cued.append)
    with django_capture_on_commit_callbacks(execute=True):
        work_off("live")
    assert cued == [school.pk]
    followed = hers.get(lecture, {"at": "cards", "tab": "logs"}).text
    assert ("Waited." in followed, "Write the post-mortem" in followed) == (True, False)
    assert hers.post(f"{url}act/", {"turn": 1, "what": "wait"}).status_code == 404
    assert as_user(bob).get(lecture).status_code in (403, 404)
    staff.post(f"{lecture}end/")
    assert "Nobody is presenting" in hers.get(lecture).text
