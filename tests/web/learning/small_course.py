"""Three small lessons with two routes through them, and a reader who follows the Next button."""

import re
from html import unescape

from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from lessons.content.route_lines import Line
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.routes import files
from lessons.routes.files import Route
from tests.quiz_source import ELECT, VOTES, quiz_of

END = "/path/end/"
CHALLENGES = quiz_of(ELECT).replace("check-9-1", "labs-9-1")


def write_lesson(number, marked="abcd", **extra):
    """Its sections are a, b, c and d, of which d is optional."""
    marks = ", ".join(f"{id}: Page {id}" for id in marked)
    sections = "".join(f"## On {id} {{#{id}}}\n\nText.\n{extra.get(id, '')}\n" for id in "abcd")
    matter = f'id: "{number}"\ntitle: Lesson {number}\npages: {{{marks}}}\noptional: d'
    return f"---\n{matter}\n---\n# Lesson {number}\n\n{sections}"


def write_first(marked="abcd"):
    return write_lesson("9.1", marked, a=quiz_of(VOTES), b=CHALLENGES)


def make_route(slug, *lines, **more):
    lines = tuple(Line(*line.split()) for line in lines)
    return Route(slug=slug, title=slug.capitalize(), summary="For tests.", lines=lines, **more)


ESSENTIALS = make_route(
    "essentials",
    *("page 9.1/a", "page 9.1/c", "quiz labs-9-1", "lab tickets", "exercise echo"),
    *("page 9.2/a", "page 9.2/c", "page 9.3/a", "page 9.3/b", "brief shop"),
    other_lessons="main",
)
BUILD = make_route("build", "page 9.1/a", "exercise echo", "page 9.2/b", "exercise unique-ids")


def find_links(html, rel):
    links = re.findall(rf'<a [^>]*rel="{rel}"[^>]*>', html)
    return [unescape(re.search('href="([^"]*)"', link)[1]) for link in links]


def next_on(client, address):
    response = client.get(address, follow=True)
    assert response.status_code == 200, address
    [link] = find_links(response.text, "next")
    return link


def follow_continue(client):
    """Where Continue in the bar leads, or None if the bar has none."""
    link = re.search(
        '<a class="button small continue" href="([^"]*)"', client.get("/concepts/").text
    )
    return client.get(link[1])["Location"] if link else None


def walk(client, address="/"):
    """The addresses that Next leads to before the end of the route. It reads no page, so the last
    task leads a student back to the first one.
    """
    seen = []
    while (address := next_on(client, address)) != END:
        if seen[:1] == [address] and not seen[-1].startswith(("/lessons/", "/quizzes/")):
            break
        assert address not in seen
        seen.append(address)
    return seen


def submit_blank(user, name):
    attempt = lifecycle.begin(user, Quiz.objects.get(name=name))
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
    marks.grade_answers(attempt.pk, one_replay=False)
    return f"/attempts/{attempt.pk}/"


def publish_small_course(monkeypatch):
    routes = {"essentials": ESSENTIALS, "build": BUILD}
    monkeypatch.setattr(files, "read_folders", lambda: (routes, ()))
    sources = (write_first(), write_lesson("9.2"), write_lesson("9.3"))
    return [revisions.take_file(source)[0] for source in sources]
