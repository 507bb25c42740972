"""Designs: drafts, links, files, runs, the estimate sheet, the judge and the gallery."""

import json
import re
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone
from msgspec.structs import replace

from academy.accounts import guests
from academy.classes.models import Membership
from academy.jobs import worker
from academy.jobs.models import Job
from academy.quiz_management import graded_items
from academy.runtime.log_masking import masked
from academy.studio import drafts, estimates, files, jobs, judgements, passes, urls
from academy.studio.models import Design, Exhibit, FirstPass, Judgement
from labs.catalog.studio import LAB
from labs.catalog.studio.design import plain
from labs.engine import testing
from labs.models import Run
from labs.replay import sweeps
from labs.runs import files as run_files
from labs.studio import library
from lessons.content.route_lines import Line
from lessons.publishing import revisions
from tests.exercise_cases import play
from tests.quiz_source import quiz_of
from tests.studio_cases import (
    EARLIER_VERDICT,
    QUESTION,
    SECRET,
    SLUG,
    STRONG,
    WEAK,
    drawn,
    judge_all,
    send,
)

pytestmark = pytest.mark.slow


@pytest.fixture
def hers(lesson_source, as_user, alice):
    """Alice's browser, on a site that has the brief of the kiosk."""
    revisions.take_file(lesson_source(extra=quiz_of(QUESTION)))
    return as_user(alice)


def upload(client, data):
    return client.post("/studio/import/", {"file": SimpleUploadedFile("a.json", data)}, follow=True)


def test_every_brief_opens_and_no_page_or_run_has_a_hidden_day(hers):
    secrets = {SLUG: [SECRET]}
    for slug, brief in library.briefs().items():
        if brief.chapter:  # it hides nothing
            continue
        secrets[slug] = [d.title for d in brief.days if d.hidden and d.title not in brief.story]
    listed = hers.get("/practice/briefs/").text
    for slug, titles in secrets.items():
        assert f"/studio/briefs/{slug}/" in listed
        url = drawn(hers, brief=slug)
        run = send(hers, f"{url}run/", design=STRONG).json()["url"]
        for address in (f"/studio/briefs/{slug}/", url, f"{run}export/"):
            page = hers.get(address)
            assert page.status_code == 200
            assert not [one for one in [*titles, '"hidden": true'] if one in page.text], address


@pytest.mark.quick
def test_a_save_never_overwrites_another_page_unknowingly(hers):
    save = f"{drawn(hers)}save/"
    assert send(hers, save, design=STRONG, revision=0).json()["revision"] == 1, "a lost reply"
    late = send(hers, save, design=WEAK, revision=0)
    assert (late.status_code, late.json()["design"]) == (409, STRONG)
    assert send(hers, save, design={"boxes": 3}, revision=1).status_code == 400
    unwired = send(hers, save, design=WEAK | {"wires": []}, revision=1).json()
    assert unwired["revision"] == 2 and unwired["problems"]


@pytest.mark.quick
def test_a_stranger_finds_nothing_of_a_design(hers, as_user, bob, client):
    url = drawn(hers)
    for stranger in (as_user(bob), client):
        for door in ["", *(one.pattern for one in urls.reading + urls.changing)]:
            answers = {ask(f"{url}{door}").status_code for ask in (stranger.get, stranger.post)}
            assert answers - {405} == {404}, door


def test_designs_are_renamed_copied_and_deleted(hers, monkeypatch):
    monkeypatch.setattr(drafts, "DESIGNS_MAX", 2)
    url = drawn(hers)
    assert "<b>Big" not in hers.post(f"{url}name/", {"name": " <b>Big "}, follow=True).text
    assert "A name needs" in hers.post(f"{url}name/", {"name": "x" * 81}, follow=True).text
    hers.post(f"{url}copy/")
    assert "which is the limit" in hers.post(f"{url}copy/", follow=True).text
    hers.post(f"{url}delete/")
    assert [(one.name, one.drawing) for one in Design.objects.all()] == [("<b>Big (2)", STRONG)]


@pytest.mark.quick
def test_designs_of_a_guest_move_to_the_account_or_expire(hers, client, alice):
    kept = drawn(client)
    guests.adopt(Design.objects.get().user, alice)
    client.logout()
    client.post(f"{drawn(client)}judge/")
    assert guests.expire_guests(days=-1) == 1
    assert hers.get(kept).status_code == 200
    assert (Design.objects.count(), Judgement.objects.count()) == (1, 0)


def test_a_link_shows_the_drawing_until_it_is_revoked(hers, client):
    url = drawn(hers)
    send(hers, f"{url}estimate/", scope="my own notes")
    link = re.search(r"/studio/shared/[^/]+/", hers.post(f"{url}share/").text)[0]
    assert masked(f"POST {link}copy/") == "POST /studio/shared/***/copy/"
    assert send(client, f"{link}save/", design=WEAK, revision=1).status_code == 404
    shown, copy = client.get(link), client.post(f"{link}copy/", follow=True)
    assert [page.context["board"]["read_only"] for page in (shown, copy)] == [True, False]
    assert copy.context["board"]["design"] == STRONG
    for page in (shown, copy, client.get(f"{link}export/")):
        assert "my own notes" not in page.text and "alice" not in page.text
    hers.post(f"{url}share/", {"revoke": "yes"})
    hers.post(f"{url}share/")
    assert client.get(link).status_code == 404


@pytest.mark.parametrize("action", ["share/", "delete/"])
def test_ending_a_link_deletes_the_runs_of_its_viewers(hers, client, alice, action):
    url = drawn(hers)
    link = re.search(r"/studio/shared/[^/]+/", hers.post(f"{url}share/").text)[0]
    assert send(client, f"{link}run/", design=STRONG).status_code == 201
    send(hers, f"{url}run/", design=STRONG)
    hers.post(url + action, {"revoke": "yes"})
    assert Run.objects.get().owner == alice


def test_an_estimate_that_was_held_up_replaces_no_later_one(hers):
    url, page = f"{drawn(hers)}estimate/", "0" * 36
    for number in (2, 1):
        headers = {"X-Save": f"{page} {number}"}
        hers.post(url, {"scope": f"save {number}"}, "application/json", headers=headers)
    assert Design.objects.get().estimate == {"scope": "save 2"}


def test_a_file_comes_back_however_it_was_saved(hers):
    url = drawn(hers)
    send(hers, f"{url}estimate/", scope="Ein Café für alle")
    text = hers.get(f"{url}export/").text.replace("\n", "\r\n").replace(": 240", ": 240.0")
    for encoding in ("utf-8-sig", "utf-16", "cp1252"):
        made = upload(hers, text.encode(encoding)).context["design"]
        assert (made.slug, made.drawing) == (SLUG, STRONG)
        assert made.estimate == {"scope": "Ein Café für alle"}
    fenced = f"```json\n{text}```".replace("The kiosk", "👩\u200d💻")
    assert upload(hers, fenced.encode()).context["design"].name == "👩\u200d💻"
    assert "runs in free play" in upload(hers, text.replace(SLUG, "other").encode()).text


def test_a_file_that_is_no_design_is_refused_with_the_reason(hers):
    for data, reason in {
        b'{"boxes": [\n}': "line 2",
        b"[" * 100_000: "not JSON",
        b"{}": "no list of components",
        b'{"boxes": [{"id": "a", "part": "teapot"}]}': "teapot",
        b'{"boxes": [], "name": "\\u0000"}': "can be printed",
        b'{"boxes": [], "estimate": {"scope": "\\ud800"}}': "scope",
        b"": "is empty",
        b"x" * (files.BYTES_MAX + 1): "at most",
    }.items():
        assert reason in upload(hers, data).text
    assert not Design.objects.exists()


def test_a_run_of_a_design_is_an_ordinary_run(hers, alice, monkeypatch):
    made = send(hers, f"{drawn(hers)}run/", design=WEAK).json()
    run = Run.objects.get()
    assert json.loads(hers.get(made["url"]).context["parameters_json"])["design"] == WEAK
    play(run, [(1000, "edit", {"change": {"boxes": STRONG["boxes"]}})])
    monkeypatch.setattr(run_files, "FILE_BYTES_MAX", len(run_files.written(run)) - 1)
    again = run_files.read(alice, run_files.written(run).encode())
    assert (again.parameters, again.revision) == (run.parameters, 1)
    assert hers.get(f"{made['url']}beside/{again.pk}/").status_code == 200
    sweep = sweeps.begin(alice, run, count=2, until_us=1_000_000)
    while sweeps.work(sweep):
        pass
    assert len(sweeps.look(alice, sweep)["findings"]) == 2


@pytest.mark.full
def test_only_untouched_runs_of_a_design_give_way(hers, monkeypatch):
    monkeypatch.setattr("academy.studio.board.UNTOUCHED_RUNS_MAX", 1)
    url = drawn(hers)
    played = send(hers, f"{url}run/", design=WEAK).json()["url"]
    play(Run.objects.get(), [(1000, "slow", {"node": "shop"})])
    older, newer = (send(hers, f"{url}run/", design=WEAK).json()["url"] for _ in range(2))
    assert [url in hers.get(run).text for run in (played, older, newer)] == [True, False, True]


@pytest.mark.full
def test_a_run_can_begin_with_an_open_scenario_and_gives_way_too(hers, alice, monkeypatch):
    monkeypatch.setattr("academy.studio.board.UNTOUCHED_RUNS_MAX", 1)
    own = Design.objects.create(user=alice, slug="shop-10")
    url, design = f"{own.get_absolute_url()}run/", plain(library.reference("shop-10"))
    names = ["ordinary", *(day.name for day in library.briefs()["shop-10"].days)]
    # London is the first region in the alphabet, and most users are in Washington
    for asked, turn in (({}, 3), ({"turn": 0}, 1)):
        send(hers, url, design=design, scenario="dead-region", seed=5, **asked)
        run = Run.objects.get()
        (command,) = run.commands.all()
        assert (run.seed, command.at_us) == (5, 0)
        assert command.args == {"day": names.index("dead-region"), "turn": turn}
    for wrong in (
        {"scenario": "no-such"},
        {"scenario": ["bots"]},
        {"scenario": "ordinary", "turn": -1},
    ):
        assert send(hers, url, design=design, **wrong).status_code == 400


def test_the_board_plays_a_turn_under_the_seed_that_the_judge_gives_it(hers, alice):
    own = Design.objects.create(user=alice, slug="shop-10")
    design = plain(library.reference("shop-10"))
    send(hers, f"{own.get_absolute_url()}run/", design=design, scenario="dead-region")
    assert Run.objects.get().seed == 3, "Washington is lost in the third run"


def test_a_hidden_scenario_cannot_be_played(hers):
    url = f"{drawn(hers, brief='bank')}run/"
    hidden = next(day.name for day in library.briefs()["bank"].days if day.hidden)
    assert send(hers, url, design=STRONG, scenario=hidden).status_code == 400
    assert not Run.objects.exists()


@pytest.mark.parametrize(
    ("name", "value", "spellings"),
    [
        ("requests_per_s", 1500, "1,500|1 500/s|1.5k|1,5 k rps|~1.5e3|129.6 million a day"),
        ("storage_gb", 2500, "2500|2.5 TB|2,5tb|2.500 terabytes|2,500,000 MB|2.5k GB"),
        ("bandwidth_mbit_per_s", 800, "800 Mbps|100 MB/s|0.8 Gbit/s|8.64 TB per day"),
        ("machines", 12, "12 machines|about 12|１２"),
        ("cost_dollars", 79_000, "$79,000|79k $|79'000 dollars a month|USD 948k/year"),
        ("storage_gb", None, "lots|-1|3 to 5|5 dollars|1e999|nan"),
    ],
)
def test_an_estimate_is_read_as_people_type_it(name, value, spellings):
    for typed in spellings.split("|"):
        assert estimates.value_of(name, typed) == pytest.approx(value), typed


def test_the_judge_works_in_turns_and_tells_days_and_costs(hers, monkeypatch):
    monkeypatch.setattr(jobs, "TURN_S", 0)
    url = drawn(hers, WEAK)
    assert "Position 1 in the queue" in hers.post(f"{url}judge/").text
    assert worker.work("default") and len(Judgement.objects.get().runs) == 1
    assert 'value="1"' in hers.get(f"{url}judgement/").text
    judge_all()
    page = hers.get(url).text
    assert f"Missed:</span> {SECRET}" in page and "costs most" in page
    assert set(Judgement.objects.get().verdict["measured"]) == set(estimates.UNITS)
    send(hers, f"{url}save/", design=STRONG, revision=1)
    assert "You changed" in hers.get(f"{url}judgement/").text and "You changed" not in page


def test_the_same_drawing_gets_its_verdict_again_without_a_run(hers, alice, lesson_source):
    url = drawn(hers)
    hers.post(f"{url}judge/")
    first = Judgement.objects.get()
    hers.post(f"{url}judge/")
    assert Judgement.objects.get() == first, "a second click keeps the place"
    jobs.finish(first, EARLIER_VERDICT | {"mark_percent": 100, "met": True})
    Job.objects.all().delete()
    FirstPass.objects.all().delete()
    send(hers, f"{url}save/", design=WEAK, revision=1)
    assert "in the queue" in hers.post(f"{url}judge/").text
    send(hers, f"{url}save/", design=STRONG, revision=2)
    again = hers.post(f"{url}judge/")
    assert "<b>100 %</b>" in again.text and "result" in again.headers["HX-Trigger"]
    assert not Job.objects.exists() and passes.find(alice, SLUG).drawing == STRONG
    revisions.take_file(lesson_source(extra=quiz_of(QUESTION.replace("times: 20", "times: 21"))))
    assert "in the queue" in hers.post(f"{url}judge/").text


def test_a_first_design_passes_a_student_who_has_just_had_a_verdict(hers, as_user, bob):
    url, his = drawn(hers), as_user(bob)
    hers.post(f"{url}judge/")
    jobs.finish(Judgement.objects.get(), EARLIER_VERDICT)
    Job.objects.all().delete()
    send(hers, f"{url}save/", design=WEAK, revision=1)
    hers.post(f"{url}judge/")
    assert "Position 1 in" in his.post(f"{drawn(his)}judge/").text
    assert "Position 2 in" in (waiting := hers.get(f"{url}judgement/").text)
    assert "every 1000ms" in waiting


@pytest.mark.full
def test_a_missed_day_is_watched_as_the_judge_ran_it(hers):
    url = drawn(hers, WEAK)
    assert hers.post(f"{url}watch/", {"day": "parade"}).status_code == 404, "no verdict yet"
    hers.post(f"{url}judge/")
    judge_all()
    send(hers, f"{url}save/", design=STRONG, revision=1)
    assert "Shop was overloaded" in hers.get(url).text
    assert hers.post(f"{url}watch/", {"day": "ordinary"}).status_code == 404, "it was met"
    places = {hers.post(f"{url}watch/", {"day": "parade"}).url for _ in range(2)}
    run, day = Run.objects.get(), Judgement.objects.get().verdict["days"][-1]
    assert places == {f"/runs/{run.pk}/"} and run.parameters["design"] == WEAK
    script = [(one.at_us, one.action, one.args) for one in run.commands.all()]
    [result] = testing.play(LAB, 16_000_000, script, run.parameters, run.seed).notes("rehearsed")
    assert f"Only {day['availability_percent']:g} % " in result.fields["result"]


def test_the_board_plays_a_hidden_scenario_only_for_the_student_who_missed_it(hers, client):
    url = drawn(hers, WEAK)
    link = re.search(r"/studio/shared/[^/]+/", hers.post(f"{url}share/").text)[0]

    def play_parade(asker, address):
        return send(asker, f"{address}run/", design=WEAK, scenario="parade")

    hers.post(f"{url}judge/")
    assert play_parade(hers, url).status_code == 400
    missed = EARLIER_VERDICT["days"][0] | {"cause": "Shop was overloaded."}
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT | {"days": [missed]})
    assert play_parade(client, link).status_code == 400
    assert play_parade(hers, url).json()["title"] == SECRET


def test_a_verdict_of_an_earlier_judge_is_still_shown_with_its_mark(hers):
    url = drawn(hers, WEAK)
    hers.post(f"{url}judge/")
    Judgement.objects.update(state="done", conditions="earlier", verdict=EARLIER_VERDICT)
    page = hers.get(url).text
    assert "judge has changed since" in page and "<b>25 %</b>" in page and "Watch the" not in page
    assert "Last verdict: 25 %" in hers.get("/practice/briefs/").text


def test_a_verdict_stays_current_until_more_than_the_wording_changes(hers, lesson_source):
    url = drawn(hers, WEAK)
    hers.post(f"{url}judge/")
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    reworded = QUESTION
    for words in ("lemonade", "The kiosk", SECRET):
        reworded = reworded.replace(words, f"{words} again")
    revisions.take_file(lesson_source(extra=quiz_of(reworded)))
    page = hers.get(url).text
    assert "The kiosk again" in page and "judge has changed since" not in page
    revisions.take_file(lesson_source(extra=quiz_of(reworded.replace("times: 20", "times: 21"))))
    assert "judge has changed since" in hers.get(url).text


def test_an_upgrade_takes_the_wording_out_of_current_conditions_only(alice):
    migration = import_module("academy.studio.migrations.0003_conditions_without_words")
    shop = library.briefs()["shop"]
    earlier = replace(shop, story="Three boxes are enough.")
    for brief, conditions in (
        (plain(earlier), migration.digest(earlier)),
        (plain(earlier), "outdated"),
        ({}, "discarded"),
    ):
        Judgement.objects.create(user=alice, kind="design", brief=brief, conditions=conditions)
    migration.leave_out_words(apps, None)
    found = set(Judgement.objects.values_list("conditions", flat=True))
    assert found == {migration.digest(shop.without_words()), "outdated", "discarded"}


@pytest.mark.full
def test_a_judgement_that_an_earlier_judge_began_starts_again(hers):
    hers.post(f"{drawn(hers)}judge/")
    stale = {"result": EARLIER_VERDICT["days"][0], "boxes": {}}
    Judgement.objects.update(conditions="earlier", runs={"1": stale})
    judge_all()
    assert Judgement.objects.get().verdict["mark_percent"] == 100


def test_cancelling_stops_the_judge_in_its_turn(hers):
    url = drawn(hers)
    hers.post(f"{url}judge/")
    taken = Judgement.objects.get()
    assert "Cancelled" in hers.post(f"{url}judge/", {"cancel": "yes"}).text
    with pytest.raises(jobs.Interrupted):
        jobs.turn(taken)
    assert not taken.runs and not Job.objects.exists()


def test_deleting_a_design_does_not_give_its_quota_back(hers, monkeypatch):
    monkeypatch.setattr("academy.judging.requests.PER_HOUR_MAX", 1)
    url = drawn(hers)
    hers.post(f"{url}judge/")
    hers.post(f"{url}delete/")
    judgements.expire()
    assert "which is the limit" in hers.post(f"{drawn(hers)}judge/").text
    Judgement.objects.update(created_at=timezone.now() - timedelta(hours=2))
    judgements.expire()
    assert not Judgement.objects.exists()


@pytest.fixture
def gallery(hers, taught, alice, bob, as_user):
    """Alice shows a weak design without her name, and Bob a strong one with his."""
    school, his = taught(alice, bob), as_user(bob)
    hers.post(f"{drawn(hers, WEAK)}exhibit/", {"class": school.pk})
    return his.post(f"{drawn(his)}exhibit/", {"class": school.pk, "named": "on"}).url


@pytest.mark.full
def test_a_gallery_compares_under_the_same_conditions(gallery, as_user, instructor, lesson_source):
    judge_all()
    staff = as_user(instructor)
    pair = f"{gallery}pair/?" + "&".join(f"design={one.pk}" for one in Exhibit.objects.all())
    ranked = staff.get(gallery).context["entries"]
    assert [(one.number, one.days_met) for one in ranked] == [(2, 2), (1, 1)]
    for page in (staff.get(gallery).text, staff.get(pair).text):
        assert "by bob" in page and "alice" not in page
    assert "/beside/" in staff.post(pair).url
    assert len({run.seed for run in Run.objects.all()}) == 1
    revisions.take_file(lesson_source(extra=quiz_of(QUESTION.replace("times: 20", "times: 2"))))
    assert staff.get(gallery).text.count("has not been judged yet") == 2
    assert Job.objects.count() == 2


def test_only_its_maker_names_an_exhibit(gallery, hers, as_user, person, alice, bob, instructor):
    shown = Exhibit.objects.get(user=alice)
    school, stranger = shown.seat.school_class_id, as_user(person("charlie"))
    url = f"/classes/{school}/exhibits/{shown.pk}/"
    for page in (gallery, f"{gallery}pair/", f"/classes/{school}/gallery/"):
        assert stranger.get(page).status_code == 404
    stranger.post(f"{drawn(stranger)}exhibit/", {"class": school})
    assert as_user(bob).post(url).status_code == 404
    assert as_user(instructor).post(url, {"named": "yes"}).status_code == 404
    assert "by alice" in hers.post(url, {"named": "yes"}, follow=True).text
    assert "by alice" not in hers.post(url, {"named": "no"}, follow=True).text
    hers.post(url)
    Membership.objects.filter(user=bob).delete()
    assert not Exhibit.objects.exists()


@pytest.mark.full
def test_what_failed_last_is_played_first_and_shown_at_once(hers, monkeypatch):
    url = drawn(hers, WEAK)
    hers.post(f"{url}judge/")
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT, digest="another drawing")
    Job.objects.all().delete()
    monkeypatch.setattr(jobs, "TURN_S", 0)
    hers.post(f"{url}judge/")
    assert worker.work("default")
    page = hers.get(f"{url}judgement/").text
    assert "The judge is running" in page and f"Missed:</span> {SECRET}" in page


def test_the_remedy_comes_on_request_and_leaves_the_verdict_alone(hers):
    url = drawn(hers, WEAK)
    assert "Test this drawing first" in hers.post(f"{url}judge/", {"advise": 1}).text
    hers.post(f"{url}judge/")
    judge_all()
    verdict, page = Judgement.objects.get().verdict, hers.get(url).text
    assert "Suggest a remedy" in page and "With these changes" not in page
    hers.post(f"{url}judge/", {"advise": 1})
    page = hers.post(f"{url}judge/", {"cancel": 1}).text
    assert "Suggest a remedy" in page and "Shop was overloaded" in page
    assert "Position 1 in the queue" in hers.post(f"{url}judge/", {"advise": 1}).text
    judge_all()
    send(hers, f"{url}save/", design=STRONG, revision=1)
    assert "With these changes, the design meets every scenario" in hers.get(url).text
    assert Judgement.objects.get().verdict == verdict and not passes.list_passed(
        Design.objects.get().user
    )


def test_a_link_shows_the_verdict_while_it_is_that_of_the_drawing(hers, client):
    url = drawn(hers, WEAK)
    link = re.search(r"/studio/shared/[^/]+/", hers.post(f"{url}share/").text)[0]
    hers.post(f"{url}judge/")
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    page = client.get(link).text
    assert "<b>25 %</b>" in page and "Suggest a remedy" not in page
    send(hers, f"{url}save/", design=STRONG, revision=1)
    assert "<b>25 %</b>" not in client.get(link).text


def test_a_remedy_in_ones_own_homework_asks_first(hers, taught, alice):
    url = drawn(hers, brief="shop")
    hers.post(f"{url}judge/")
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    due_at = timezone.now() + timedelta(days=1)
    graded_items.grade(taught(alice), Line("brief", "shop"), due_at=due_at)
    assert "for half the mark" in hers.post(f"{url}judge/", {"advise": 1}).text
    assert not Judgement.objects.exclude(design=None).get().is_open
    hers.post(f"{url}judge/", {"advise": 1, "sure": 1})
    assert Judgement.objects.exclude(design=None).get().is_open
