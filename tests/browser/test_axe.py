"""No page has a serious or critical violation of accessibility's rules, as axe-core finds them, in
light or in dark.

What a machine finds is a part of it: names, contrast, roles, order of headings. Whether a page
makes sense to somebody who hears it is not. CI visits one page of each layout.
"""

import pytest
from django.contrib.auth.models import Group, Permission

from academy.accounts.models import User
from labs import runs
from labs.runs import copies
from lessons.models import Lesson
from tests.browser.axe import (
    DESKTOP,
    PHONE,
    change_view,
    check_views,
    find_overflow,
    in_the_dark,
    violations,
    visit,
)
from tests.lab_page import log_in
from tests.tiers import choose_breadth

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.searches]

PUBLIC = [
    "/",
    "/path/",
    "/practice/",
    "/labs/raft/",
    "/labs/raft/?scenario=steady",
    "/labs/balancing/?figure=broken-server",
    "/practice/briefs/",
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

STUDENT = [
    "/runs/",
    "/progress/",
    "/classes/",
    "/classes/join/",
    "/accounts/password/change/",
    "/accounts/logout/",
]
IN_CI = {
    "/",
    "/labs/raft/",
    "/lessons/8.3/",
    "/lessons/8.5/page/lab-raft-first/",
    "/search/?q=leader",
    "/accounts/login/",
    "/runs/",
    "/classes/",
    "/admin/lessons/lesson/",
}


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


def test_no_page_has_a_grave_violation_or_is_wider_than_a_phone(page, site):
    address = site["address"]
    found = check_pages(page, address, wide=[*PUBLIC, site["shared"]], narrow=NARROW)
    change_view(page, PHONE, "light")
    open_menu(page)
    found += check_both_themes(page, "the open menu", PHONE)
    log_in(page, address, site["alice"])
    found += check_pages(page, address, wide=STUDENT)
    log_in(page, address, site["ines"])
    lesson = f"/admin/lessons/lesson/{Lesson.objects.get(number='8.5').pk}/change/"
    authoring = ["/admin/", "/admin/lessons/lesson/", lesson]
    staff = [*authoring, "/admin/accounts/user/", "/admin/labs/run/"]
    assert found + check_pages(page, address, wide=staff, fitting=authoring) == []


def check_pages(page, address, wide, narrow=(), fitting=()):
    """Loads each page once. Axe sees the `wide` ones on a desktop and the `narrow` ones on a phone,
    in both themes. Those that are `fitting` only have to fit a phone.
    """
    found = []
    paths = dict.fromkeys([*wide, *narrow])
    for path in choose_breadth([one for one in paths if one in IN_CI], paths):
        width = PHONE if path in (*narrow, *fitting) else DESKTOP
        assert visit(page, address + path, width, "light") < 500, path
        found += find_overflow(page, path)
        if path in narrow:
            found += check_both_themes(page, path, PHONE)
            open_menu(page)
            found += find_overflow(page, f"{path} with its menu")
            page.keyboard.press("Escape")
        if path in wide:
            found += check_both_themes(page, path, DESKTOP)
    return found


def check_both_themes(page, name, width):
    return check_views(page, name, [(width, "light"), (width, "dark")])


def open_menu(page):
    page.locator(".bar details.menu summary").click()
    for name in ("Practice", "Log in", "Sign up"):
        assert page.locator(".bar .menu-list").get_by_role("link", name=name).is_visible()
