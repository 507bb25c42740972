"""Inspects the site of `made_with_0.8.0/`. It runs in that site's `manage.py shell`."""

import json

from django.test import Client

from academy.exercises import stories
from academy.exercises.models import Submission
from academy.learning.models import SharedReport
from academy.studio import briefs
from academy.studio.chapters.shops import read_shop
from academy.studio.models import Design, Judgement
from labs.models import Run
from lessons.content.media import names_in
from lessons.models import Draft, QuestionVersion
from tests.compatibility.upgraded_course import list_unread_pages, locate_editor
from tests.compatibility.upgraded_room import replay_run
from tests.compatibility.upgraded_site import client_of, watch
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import get, page, user, words

OWN_WORDS = ("Teapot", "I run a spare machine.", "It idles on most days.")


def read_boxes(name, address):
    """Those of the board on this page, by their ids."""
    scripts = page(name, address).select('script[type="application/json"]')
    board = next(one for one in (json.loads(one.string) for one in scripts) if "palette" in one)
    return {box["id"]: box for box in board["design"]["boxes"]}


def read_chapters():
    """Each passed chapter still leads to Cleo's design, and the next one starts from it."""
    document, hers = get("cleo", "/studio/shop/document/").text, client_of(user("cleo"))
    assert all(text in document for text in OWN_WORDS)
    passed = read_shop(user("cleo")).passed
    addresses = [hers.get(chapter.url).url for chapter in passed]
    addresses.append(hers.post("/studio/designs/", {"brief": "shop-2"}).url.partition("#")[0])
    assert all(read_boxes("cleo", one)["shop"]["name"] == "Teapot" for one in addresses)
    return {chapter.brief.slug: chapter.passed.verdict["cost_dollars"] for chapter in passed}


def read_showcase():
    shown = Client().get(f"/path/shared/{SharedReport.objects.get().key}/")
    assert all(text in shown.text for text in ("Cleo M.", *OWN_WORDS))
    return {
        chapter.slug: [chapter.cost_dollars, *(one.p99_ms for one in chapter.scenarios)]
        for chapter in shown.context["showcase"].shop
    }


def read_advice():
    judgement = Judgement.objects.get(design__user=user("bob"))
    shown = words(page("bob", f"{judgement.design.get_absolute_url()}judgement/"))
    steps = [" ".join(step.split()) for step in judgement.advice["steps"]]
    assert all(step in shown for step in steps)
    return steps


def read_witness():
    address = Design.objects.get(user=user("alice")).get_absolute_url()
    settings = read_boxes("alice", address)["database"]["settings"]
    return [settings["failover"], settings["witness"]]


def read_edition():
    """Homework follows the library, and the edition that was set still opens."""
    versions = QuestionVersion.objects.filter(question__uid="brief_bank")
    brief = briefs.asked_by(versions.earliest("pk")).brief
    return [brief.budget_dollars, bool(brief.objectives.no_duplicates)]


def read_story():
    """Only a stored story has lines of code. One that is told from the recording has none."""
    submission = Submission.objects.get()
    shown = words(page("bob", f"/exercises/echo/submissions/{submission.pk}/player/"))
    rows = [part.row for part in stories.read_story(submission).parts]
    assert all(row.title in shown for row in rows)
    return [[row.title, *row.lines] for row in rows]


def publish_import():
    """The first Publish names the withheld slide, and the second leaves it private."""
    draft, ines = Draft.objects.get(), client_of(user("ines"))
    editor = locate_editor(draft.lesson)
    [withheld] = draft.lesson.recent_imports[0]["slides"]
    fields = {"action": "publish", "source": draft.source, "base": 0}
    assert withheld["reason"] in ines.post(editor, fields).text
    ines.post(editor, fields)
    shown, reader = page("cleo", f"/lessons/{draft.lesson.number}/"), client_of(user("cleo"))
    return {
        "links": [[words(link), link["href"]] for link in shown.select(".slide-links a")],
        "pictures": [
            [reader.get(f"/media/{name}").status_code for name in names_in(source)]
            for source in (draft.source, withheld["source"])
        ],
    }


def survey():
    runs = Run.objects.filter(owner=user("alice"))
    return {
        "chapters": read_chapters(),
        "showcase": read_showcase(),
        "advice": read_advice(),
        "witness": read_witness(),
        "edition": read_edition(),
        "story": read_story(),
        "import": publish_import(),
        "unread": list_unread_pages(user("cleo")),
        "watched": sorted(watch(owner=user("alice"))),
        "digests": {f"{run.lab} {run.seed}": replay_run(run) for run in runs},
    }
