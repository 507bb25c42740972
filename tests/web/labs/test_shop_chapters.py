"""A student's shop: how a design gets through the chapters."""

import json
import re
from datetime import timedelta
from importlib import import_module

import pytest
from django.db import connection
from django.utils import timezone
from msgspec.structs import replace

from academy.accounts import guests
from academy.planning.terms import label_material
from academy.quiz_management import graded_items, public_solutions
from academy.studio import drafts
from academy.studio.chapters import shops
from academy.studio.chapters.changes import list_changes
from academy.studio.models import Decision, Design, FirstPass
from labs.catalog.studio.design import Change, changed, plain
from labs.studio import library
from labs.studio.shop import list_chapters, make_start, read_solution
from lessons.content.route_lines import Line
from tests.studio_cases import EARLIER_VERDICT, drawing, judge_all, pass_brief, send

pytestmark = pytest.mark.django_db
HER_NAME = "Teapot <b>"
DOCUMENT = "/studio/shop/document/"


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)


def rename_shop(design, name=HER_NAME):
    shop = next(one for one in design.boxes if one.id == "shop")
    return plain(changed(design, Change(boxes=(replace(shop, name=name),))))


def pass_chapter(user, slug, design=None):
    own = rename_shop(design or library.reference(slug))
    return pass_brief(user, slug, drawing=own, verdict=EARLIER_VERDICT | {"mark_percent": 100})


def begin(client, slug):
    return client.post("/studio/designs/", {"brief": slug}).url.partition("#")[0]


def read_scripts(page):
    found = re.findall(r'<script[^>]*application/json">(.*?)</script>', page.text, re.S)
    return [json.loads(text) for text in found]


def read_board_data(page):
    return next(one for one in read_scripts(page) if "palette" in one)


def read_board(page):
    return read_board_data(page)["design"]


def read_starts(page):
    return next(one for one in read_scripts(page) if "ours" in one)


def list_parts(design):
    return {box["part"] for box in design["boxes"]}


@pytest.mark.quick
def test_a_visitor_repairs_the_first_chapter_and_takes_their_design_into_the_second(client):
    assert "See what happens" in client.get("/studio/briefs/shop-0/").text
    url = begin(client, "shop-0")
    judge_all()
    missed = client.get(url)
    assert "Missed:" in missed.text
    ordinary = next(one for one in read_scripts(missed) if "days" in one)["days"][0]
    assert 0 < ordinary["loads"]["shop"]["peak_percent"] < 85
    assert client.get("/studio/shop/shop-0/compare/").url == "/studio/briefs/shop-0/"

    repaired = rename_shop(library.reference("shop-0"))
    send(client, f"{url}save/", design=repaired, revision=0)
    client.post(f"{url}judge/")
    judge_all()
    compared = client.get("/studio/shop/shop-0/compare/")
    solution = read_solution("shop-0")
    shown = [one["design"] for one in read_scripts(compared) if "palette" in one]
    assert shown == [repaired, plain(solution.design), plain(solution.alternative)]

    second = client.get(begin(client, "shop-1"))
    assert HER_NAME in [box["name"] for box in read_board(second)["boxes"]]
    assert read_starts(second)["ours"] == plain(make_start(list_chapters()[1]))


def test_anybody_can_join_at_any_chapter_with_our_design(client):
    for brief in list_chapters():
        page = client.get(f"/studio/briefs/{brief.slug}/")
        assert read_board(page) == plain(make_start(brief))
    assert not Design.objects.exists()


def test_only_a_gentle_chapter_says_what_is_new_before_the_first_hint(hers):
    gentle, later = (hers.get(begin(hers, slug)) for slug in ("shop-2", "shop-4"))
    assert '"design-hint">New on the board: Timeout and Fallback on a wire.' in gentle.text
    assert re.findall(r"<([^>]*)>New on the board", later.text) == ['li tabindex="-1" hidden']
    first, second = (read_board_data(page) for page in (gentle, later))
    assert "wire.fallback" in first["palette"]["new"] and "first_hint" not in first
    assert second["palette"]["new"] == [] and "queue" in second["first_hint"]["new"]


def test_a_chapter_about_capacity_begins_with_a_prediction(hers):
    choices = re.findall(r'name="predicted" value="(\w+)"', hers.get("/studio/briefs/shop-7/").text)
    assert {"shop", "database"} <= set(choices) and "people" not in choices
    assert 'name="predicted"' not in hers.get("/studio/briefs/shop-6/").text
    begun = hers.post("/studio/designs/", {"brief": "shop-7", "predicted": "a b"})
    assert begun.url.endswith("#watch=a%20b")


def test_a_chapter_that_was_opened_early_says_so_and_lists_only_real_changes(hers, alice):
    url, notice = begin(hers, "shop-2"), "began with our design of chapter 2"
    assert notice not in hers.get(url).text
    own = library.reference("shop-1")
    shop = next(one for one in own.boxes if one.id == "shop")
    pass_chapter(alice, "shop-1", changed(own, Change(boxes=(shop.having(size="medium"),))))
    assert notice in hers.get(url).text
    pass_chapter(alice, "shop-2")
    *_, last = hers.get(DOCUMENT).context["sections"]
    assert [change.partition(" ")[0] for change in last["changes"]] == ["On"]


def test_a_design_that_cannot_be_carried_over_is_not_replaced_in_silence(hers, alice, monkeypatch):
    pass_chapter(alice, "shop-0")
    assert "cannot be made to work" not in hers.get("/studio/briefs/shop-1/").text
    monkeypatch.setattr(shops, "carry", lambda design, brief: None)
    assert "cannot be made to work" in hers.get("/studio/briefs/shop-1/").text


def test_the_home_page_is_a_students_own_after_a_pass(hers, alice):
    assert "progress" not in hers.get("/").context
    pass_chapter(alice, "shop-0")
    assert "progress" in hers.get("/").context


def test_the_document_has_requirements_a_rejected_alternative_and_known_risks(hers, alice):
    day = {"name": "sale", "title": "The sale", "availability_percent": 93.6, "p99_ms": 700}
    day["loads"] = {"shop": {"peak_percent": 97, "queue": 9}, "cache": {"peak_percent": 84}}
    boxes = [{"id": id, "name": id, "part": id, "cost_dollars": 9} for id in day["loads"]]
    verdict = EARLIER_VERDICT | {"mark_percent": 100, "days": [day], "boxes": boxes}
    solution = read_solution("shop-9")
    pass_brief(alice, "shop-9", drawing=plain(solution.alternative), verdict=verdict)
    page = hers.get(DOCUMENT)
    assert "20 requests per second come from Washington" in page.text
    assert page.context["sections"][0]["alternative"].startswith(solution.reasons)
    assert "The sale day, at 8 times the peak" in page.context["demands"]
    assert page.context["risks"][:4] == [
        "In “The sale”, 6 % of the requests fail.",
        "shop has no headroom in “The sale”, where it reaches 97 %.",
        "Cache and Workers each run on a single machine.",
        "It has not been tested against the loss of a whole region.",
    ]
    hers.post("/studio/shop/shop-9/compare/", {"rejected": "A larger machine."})
    assert "<h3>Rejected alternative</h3><p>A larger machine." in hers.get(DOCUMENT).text


def test_a_design_that_already_survives_has_passed_and_is_told_why(hers, alice):
    pass_chapter(alice, "shop-0", library.reference("shop-1"))
    url = begin(hers, "shop-1")
    judge_all()
    assert FirstPass.objects.filter(slug="shop-1").exists()
    assert re.search(r"nothing to repair.*<li>Add “Cache”", hers.get(url).text, re.S)


def test_a_chapter_keeps_one_design_outside_the_limit(hers, alice, monkeypatch):
    monkeypatch.setattr(drafts, "DESIGNS_MAX", 1)
    url = begin(hers, "shop-1")
    hers.post("/studio/designs/")
    begin(hers, "shop-2")
    assert Design.objects.count() == 3
    before = read_board(hers.get(url))
    pass_chapter(alice, "shop-0")
    assert begin(hers, "shop-1") == hers.get("/studio/briefs/shop-1/").url == url
    assert read_board(hers.get(url)) == before


def test_a_guest_who_logs_in_loses_no_chapter(hers, alice, as_user):
    guest = guests.new_guest()
    theirs = as_user(guest)
    urls = {}
    for client, name in ((hers, "account"), (theirs, "guest")):
        urls[name] = begin(client, "shop-0")
        edited = rename_shop(library.reference("shop-0"), name)
        send(client, f"{urls[name]}save/", design=edited, revision=0)
    worked_on = begin(hers, "shop-2")
    send(hers, f"{worked_on}save/", design=rename_shop(library.reference("shop-2")), revision=0)
    begin(theirs, "shop-2")  # later, but not edited
    pass_chapter(guest, "shop-0")
    theirs.post("/studio/shop/shop-0/compare/", {"choice": "Two machines."})

    guests.adopt(guest, alice)
    assert urls["account"] in hers.get("/practice/briefs/").text
    assert hers.get("/studio/briefs/shop-0/").url == urls["guest"]
    assert hers.get("/studio/briefs/shop-2/").url == worked_on
    assert "Two machines." in hers.get(DOCUMENT).text


def test_a_chapter_that_is_homework_withholds_none_of_our_designs(hers, alice, taught):
    due_at = timezone.now() + timedelta(days=7)
    graded_items.grade(taught(alice), Line("brief", "shop-1"), due_at=due_at)
    pass_chapter(alice, "shop-3")
    assert "cache" in list_parts(read_starts(hers.get(begin(hers, "shop-2")))["ours"])
    assert "Another design" in hers.get("/studio/shop/shop-3/compare/").text


def test_a_plan_calls_a_chapter_a_chapter():
    assert label_material("brief", "shop-5", "Two leaders") == "Shop chapter: Two leaders"
    assert label_material("brief", "shop", "A corner shop") == "Brief: A corner shop"


def test_the_check_for_copies_ignores_what_we_handed_out():
    def is_ours(slug, design):
        return public_solutions.is_reference_design({"studio_brief": slug}, plain(design))

    assert not any(is_ours(brief.slug, make_start(brief)) for brief in list_chapters())
    assert is_ours("shop-4", library.reference("shop-4"))


def test_the_document_has_the_students_own_work_as_text(hers, alice, as_user, bob):
    pass_chapter(alice, "shop-0")
    compare = "/studio/shop/shop-0/compare/"
    hers.post(compare, {"choice": "A <i>spare</i>\r\nmachine.", "cost": "It idles."})
    refused = hers.post(compare, {"choice": "long " * 100})
    assert "up to 400 characters" in refused.text and "long " * 99 in refused.text
    page = hers.get(DOCUMENT)
    assert "A &lt;i&gt;spare&lt;/i&gt; machine." in page.text and "It idles." in page.text
    assert HER_NAME not in page.text and "$140" in page.text and "Add “" in page.text
    assert HER_NAME in [box["name"] for box in read_board(page)["boxes"]]
    assert "Teapot" not in as_user(bob).get(DOCUMENT).text

    assert as_user(bob).post(compare, {"choice": "Mine."}).url == "/studio/briefs/shop-0/"
    assert Decision.objects.get().user == alice
    assert hers.get("/studio/shop/bank/compare/").status_code == 404


def test_changes_are_told_by_type_where_two_authors_chose_other_ids():
    before = drawing("people shop:service database cache", "people-shop shop-database")
    after = drawing(
        "people web:service db:database queue", "people-web web-db", web={"machines": 2}
    )
    after = changed(after, Change(wires=(replace(after.wires[1], settings={"timeout_ms": 300}),)))
    assert list_changes(before, after) == [
        "Remove cache.",
        "At web, set “Machines” to 2.",
        "Add “Queue” as queue.",
        "On the wire from web to db, set “Timeout” to 300\xa0ms.",
    ]


def test_an_upgrade_leaves_each_student_one_design_for_a_chapter(alice, bob):
    migration = import_module("academy.studio.migrations.0007_one_design_for_a_chapter")
    for user, name, revision in [(alice, "edited", 3), (alice, "untouched", 0), (bob, "his", 0)]:
        Design.objects.create(
            user=user, name=name, slug="shop-0", revision=revision, is_chapter=True
        )
    with connection.cursor() as cursor:
        cursor.execute(migration.DEMOTE_DUPLICATES)
    kept = dict(Design.objects.values_list("name", "is_chapter"))
    assert kept == {"edited": True, "untouched": False, "his": True}
