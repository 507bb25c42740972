"""The teaching pages of the manual, as the site serves them."""

import re

import pytest

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role
from academy.manual import pages

pytestmark = pytest.mark.django_db
ADDRESSES = ["/manual/", "/manual/first-term/", "/manual/images/class.webp"]


def statuses(client):
    return {client.get(address).status_code for address in ADDRESSES}


def test_an_instructor_reaches_every_page_and_image_from_the_index(as_user, instructor):
    client, waiting, found = as_user(instructor), ["/manual/"], set()
    while waiting:
        found.add(address := waiting.pop())
        response = client.get(address)
        assert response.status_code == 200, address
        if response["Content-Type"] != "image/webp":
            links = re.findall(r'(?:href|src)="([^"#]+)', response.text)
            assert [one for one in links if not one.startswith(("/", "data:image/"))] == []
            assert "language-mermaid" not in response.text, f"{address} has an undrawn diagram"
            waiting += {one for one in links if one.startswith("/manual/")} - found - {*waiting}
    assert len(found) == len(list(pages.FOLDER.rglob("*.*")))


@pytest.mark.quick
def test_the_pages_of_a_class_link_to_their_help(as_user, instructor, taught, alice):
    client, base = as_user(instructor), f"/classes/{taught(alice).pk}/"
    for path in (
        "people/",
        "roster/",
        "quizzes/",
        "gradebook/",
        "insight/",
        "regrades/",
        "lecture/",
    ):
        help_page = re.search(r'href="([^"]+)">Help<', client.get(base + path).text)[1]
        assert client.get(help_page).status_code == 200
    assert 'href="/manual/"' in client.get("/admin/").text
    for path in ("", "lecture/"):
        assert "/manual/" not in as_user(alice).get(base + path).text


def assert_exists(target):
    slug, _, heading = target.partition("#")
    file = pages.find(f"{slug}.md")
    assert file, target
    assert not heading or f'id="{heading}"' in pages.render(file.read_text("utf-8")).html, target


def test_help_links_name_current_pages_and_headings():
    link = re.compile(r'manual/link.html" with topic="([\w-]+)"(?: help_anchor="([\w-]+)")?')
    templates = (pages.FOLDER.parents[1] / "templates").rglob("*.html")
    links = {found for file in templates for found in link.findall(file.read_text("utf-8"))}
    assert links
    for slug, heading in links:
        assert_exists(f"{slug}#{heading}")


def test_an_assistant_reads_it_after_joining_the_class(as_user, taught, bob):
    members.enrol(taught(), bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    assert statuses(as_user(bob)) == {200}
    Membership.objects.filter(user=bob).update(agreed_at=None)
    assert statuses(as_user(bob)) == {403}


@pytest.mark.quick
def test_students_and_strangers_are_refused(client, as_user, taught, alice, person):
    taught(alice)
    assert statuses(client) == {302}
    assert statuses(as_user(alice)) == statuses(as_user(person("charlie"))) == {403}


@pytest.mark.parametrize("path", ["nothing/", "images/nothing.webp", "sandbox/", "x" * 300 + "/"])
def test_only_the_teaching_pages_are_served(as_user, instructor, path):
    assert as_user(instructor).get(f"/manual/{path}").status_code == 404


def test_links_are_translated_and_markup_is_escaped():
    page = pages.render(
        "# Title\n\n## Who's here?\n\n[a](homework.md#set) [b](../operating/sandbox.md#layers) "
        "[c](#here) [d](https://example.org/x.md) <script>"
    )
    assert (page.title, page.sections) == ("Title", [("whos-here", "Who's here?")])
    assert page.html.splitlines()[1] == (
        '<p><a href="/manual/homework/#set">a</a> b (<code>docs/operating/sandbox.md</code>) '
        '<a href="#here">c</a> <a href="https://example.org/x.md">d</a> &lt;script&gt;</p>'
    )
