"""The menus are short, and every page that they leave out is linked from one that they have."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from academy.site.navigation import TOOLS
from lessons.models import Quiz

pytestmark = pytest.mark.django_db


def read(client, path):
    response = client.get(path)
    assert response.status_code == 200, path
    return BeautifulSoup(response.text, "html.parser")


def list_links(client, path, within):
    return [link["href"] for link in read(client, path).select(f"{within} a[href]")]


@pytest.fixture
def root(as_user, person):
    return as_user(person("root", is_staff=True, is_superuser=True))


def test_an_entry_has_the_name_of_the_page_that_it_opens(root):
    entries = read(root, "/admin/").select(".menu-list a, #nav-sidebar-apps a")
    assert len(entries) == 18
    for entry in entries:
        *_, label = entry.stripped_strings
        assert label.lower() in read(root, entry["href"]).title.text.lower()


def test_site_administration_offers_only_what_opens(root, as_user, instructor, person, alice):
    every = list_links(root, "/admin/site/", ".desk-changes")
    assert every == [reverse(tool.url_name) for tool in TOOLS]
    ines = as_user(instructor)
    opening = [path for path in every if ines.get(path).status_code == 200]
    assert list_links(ines, "/admin/site/", ".desk-changes") == opening
    clerk = as_user(person("clerk", is_staff=True))
    assert not read(clerk, "/admin/site/").select(".desk a, .desk table")
    assert as_user(alice).get("/admin/site/").status_code == 302


def test_personal_pages_are_linked_from_the_account_and_the_progress(as_user, alice, settings):
    settings.MAIL_HOST = "localhost"
    for page, names in {
        "privacy:data": ("account_change_password", "mail:preferences", "exercises:tokens"),
        "progress": ("quizzes:mine", "labs:runs", "learning:review"),
    }.items():
        assert set(list_links(as_user(alice), reverse(page), "main")) >= set(map(reverse, names))


def test_a_quiz_without_a_title_is_not_called_by_its_id():
    assert str(Quiz(name="quiz-8-11-2")) == "Quiz 2 of lesson 8.11"
