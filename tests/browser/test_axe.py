"""No page has a serious or critical violation of accessibility's rules, as axe-core finds them, in
light or in dark.

What a machine finds is a part of it: names, contrast, roles, order of headings. Whether a page
makes sense to somebody who hears it is not.
"""

import pytest
from django.contrib.auth.models import Group, Permission

from academy.accounts.models import User
from labs import runs
from labs.runs import copies
from lessons.models import Lesson
from tests.browser.axe import (
    ABOUT_COLOUR,
    SET_THEME,
    in_the_dark,
    look,
    violations,
)
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.searches]

PUBLIC = [
    "/",
    "/path/",
    "/labs/",
    "/labs/raft/",
    "/labs/raft/?scenario=steady",
    "/labs/balancing/?figure=broken-server",
    "/exercises/",
    "/studio/",
    "/lessons/8.3/",
    "/lessons/8.3/page/lab-quorum/",
    "/lessons/8.3/page/lab-pg-joins/",
    "/lessons/8.5/all/",
    "/concepts/",
    "/concepts/map/",
    "/concepts/map/?concept=raft-partition",
    "/concepts/majority/",
    "/topics/caching/",
    "/search/?q=leader",
    "/accounts/signup/",
    "/accounts/login/",
    "/accounts/password/forgot/",
    "/no/such/page/",
]
NARROW = [
    "/",
    "/lessons/8.9/",
    "/lessons/8.9/page/lab-hedging/",
    "/concepts/map/",
    "/search/?q=leader",
    "/accounts/login/",
    "/accounts/signup/",
    "/lessons/8.5/page/lab-raft-first/",
]


@pytest.fixture
def site(live_site):
    """The course, alice with two runs of hers and one shared, and an instructor."""
    alice = User.objects.create_user("alice")
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    ines.user_permissions.set(permissions())
    run = runs.create(alice, "raft")
    runs.create(alice, "raft", "leader-crash")
    return {
        "address": live_site,
        "alice": alice,
        "ines": ines,
        "shared": f"/shared/{copies.share(alice, run).share_key}/",
    }


def permissions():
    return Permission.objects.filter(content_type__app_label__in=("accounts", "lessons", "labs"))


def look_in_both_themes(page, site, paths):
    found = []
    for path in paths:
        found += look(page, site, [path], "light") + in_the_dark(page, path)
    return found


def test_one_faint_text_among_many_is_found_and_so_is_a_button_without_a_name(page):
    texts = ["<p>Plain words</p>"] * 50
    texts[30] = '<p id="faint" style="color: #ccc">Faint words</p>'
    texts[40] = '<div style="background: #222"><p id="dark">Words in the dark</p></div>'
    page.set_content(f'<html lang="en"><title>Texts</title>{"".join(texts)}<button></button>')
    assert [line.split(": ")[1:3] for line in violations(page, "texts")] == [
        ["['button']", "button-name (critical)"],
        ["['#faint']", "color-contrast (serious)"],
        ["['#dark']", "color-contrast (serious)"],
    ]


def test_a_name_that_lacks_the_visible_label_is_found(page):
    box = '<g role="button" aria-label="n2"><text class="id" y="20">n1</text></g>'
    button = '<button aria-label="Send">Submit</button>'
    page.set_content(f'<html lang="en"><title>Names</title>{button}<svg>{box}</svg>')
    rules = [line.split(": ")[2] for line in violations(page, "names")]
    assert rules == ["label-content-name-mismatch (serious)"] * 2


def test_a_text_that_is_faint_only_in_the_dark_is_found(page):
    style = "p { transition: color 9s } [data-theme=dark] #faint { color: #ccc }"
    texts = '<p>Plain words</p><p>More words</p><p id="faint">Faint words</p>'
    page.set_content(f'<html lang="en"><title>Texts</title><style>{style}</style>{texts}')
    assert violations(page, "texts") == []
    assert [line.split(": ")[1] for line in in_the_dark(page, "texts")] == ["['#faint']"]


def test_the_public_pages_have_no_grave_violation(page, site):
    assert look_in_both_themes(page, site, [*PUBLIC, site["shared"]]) == []


@pytest.mark.full
def test_a_students_pages_have_no_grave_violation(page, site):
    log_in(page, site["address"], site["alice"])
    paths = [
        "/runs/",
        "/progress/",
        "/classes/",
        "/classes/join/",
        "/accounts/password/change/",
        "/accounts/logout/",
    ]
    assert look_in_both_themes(page, site, paths) == []


@pytest.mark.full
@pytest.mark.parametrize("theme", ["light", "dark"])
def test_the_instructors_pages_have_no_grave_violation(page, site, theme):
    log_in(page, site["address"], site["ines"])
    lesson = f"/admin/lessons/lesson/{Lesson.objects.get(number='8.5').pk}/change/"
    assert (
        look(
            page,
            site,
            [
                "/admin/",
                "/admin/lessons/lesson/",
                lesson,
                "/admin/accounts/user/",
                "/admin/labs/run/",
            ],
            theme,
        )
        == []
    )


@pytest.mark.full
def test_on_a_phone_with_its_menu_open_there_is_none_either_and_nothing_is_wider_than_the_screen(
    page, site
):
    page.set_viewport_size({"width": 320, "height": 740})
    found = []
    for path in NARROW:
        found += look_in_both_themes(page, site, [path])
        page.locator(".bar details.menu summary").click()
        for name in ("Labs", "Log in", "Sign up"):
            assert page.locator(".bar .menu-list").get_by_role("link", name=name).is_visible()
        assert page.evaluate("document.documentElement.scrollWidth") <= 320, path
    found += violations(page, "the open menu in the dark")
    page.evaluate(SET_THEME, "light")
    assert found + violations(page, "the open menu", runOnly=ABOUT_COLOUR) == []


@pytest.mark.full
def test_the_instructors_pages_fit_a_phone(page, site):
    log_in(page, site["address"], site["ines"])
    page.set_viewport_size({"width": 320, "height": 740})
    for path in (
        "/admin/",
        "/admin/lessons/lesson/",
        f"/admin/lessons/lesson/{Lesson.objects.get(number='8.5').pk}/change/",
    ):
        page.goto(site["address"] + path)
        assert page.evaluate("document.documentElement.scrollWidth") <= 320, path
