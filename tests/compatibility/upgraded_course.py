"""Inspects the site of `made_with_0.6.0/`. It runs in that site's `manage.py shell`."""

from django.urls import reverse
from django.utils import timezone

from academy.classes.models import SchoolClass
from academy.learning.paths import Path
from academy.models import Brand
from academy.planning import terms
from academy.quizzes.schedules import disclosures
from labs.models import Run
from lessons.models import Draft, Lesson
from tests.compatibility.upgraded_room import replay_run
from tests.compatibility.upgraded_site import client_of, watch
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import CLASS, digest, get, page, points, user, words
from tests.rule_cases import begin, finish


def locate_editor(lesson):
    return reverse("admin:lessons_lesson_change", args=[lesson.pk])


def find_quiz(term):
    return SchoolClass.objects.get(name=term).quiz_schedules.get()


def open_pages():
    for name, address, text in (
        ("cleo", "/", "Zürich Systems"),
        ("ines", locate_editor(Lesson.objects.get(title="Unfinished")), "left out"),
        ("alice", f"{CLASS}lecture/", "Candidate"),
    ):
        assert text in get(name, address).text, address


def read_notes():
    pages = f"/lessons/{Lesson.objects.get(title='Notes').number}/page/"
    first, second = (page("cleo", f"{pages}{id}/") for id in ("quorums", "elections"))
    assert "Candidate" in words(second.select_one(".prose figure:has(svg)"))
    get("cleo", first.select_one("main img[src*='square']")["src"])
    return [
        [words(name) for name in formula.select("mi")] for formula in first.select(".prose math")
    ]


def publish_drafted_page():
    """It joins the plan of Alice's class alone, at the place for which it was begun."""
    draft = Draft.objects.exclude(lesson__title="Unfinished").get()
    source = f"{draft.source}\nOur printers take their jobs from a queue, so nobody has to wait.\n"
    fields = {"action": "publish", "source": source, "base": 1}
    client_of(user("ines")).post(locate_editor(draft.lesson), fields)
    term = terms.load_term(SchoolClass.objects.get(name="Spring term"))
    names = [entry.key.removeprefix("page:") for entry in term.entries if "page:" in entry.key]
    addresses = [f"/lessons/{name.replace('/', '/page/')}/" for name in names]
    readers = [client_of(user(name)) for name in ("alice", "bob", "cleo")]
    return [[url, *(reader.get(url).status_code for reader in readers)] for url in addresses]


def list_unread_pages(reader):
    path = Path(reader)
    return [step.name for step in path.steps if step.name[:2] == "8." and path.list_unread(step)]


def survey():
    open_pages()
    return {
        "logo": digest(get("cleo", Brand.objects.get().logo_url).content),
        "formulas": read_notes(),
        "plan": publish_drafted_page(),
        "saw_solutions": list(disclosures.load_times(find_quiz("Spring term"), timezone.now())),
        "corrections": points(
            finish(begin(find_quiz("Autumn term"), user("bob")), votes="b", word="quorum")
        ),
        "unread": list_unread_pages(user("cleo")),
        "watched": dict(watch(owner=user("alice"))),
        "digests": {run.lab: replay_run(run) for run in Run.objects.filter(owner=user("alice"))},
    }
