"""An instructor finishes a term in the gradebook, and copies the class across a clock change."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import matching, members, roster, roster_import
from academy.classes.models import JoinMethod, SchoolClass
from academy.gradebook import cell_values, columns
from academy.quiz_management import scheduling
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.lab_page import log_in
from tests.quiz_source import VOTES, quiz_of

pytestmark = [
    pytest.mark.full,
    pytest.mark.django_db(transaction=True),
    pytest.mark.clock("2027-01-04"),
]
LESSON = '---\nid: "9.1"\ntitle: Votes\nlead: Who?\nminutes: 5\n---\n# Votes\n\n## One\n\nText.\n\n'
ROSTER = """Username,ID number,First name,Last name,Email,Group
zoe,0012345,Zoë,Adler,zoe@example.org,Monday
ben,0012346,Ben,Zimmer,ben@example.org,Tuesday
emile,0012347,Émile,Éluard,emile@example.org,Monday
"""
MARKS = {"Essay 1": (40, 90, 70), "Essay 2": (80, 60, 95)}


@pytest.fixture
def school(live_site):
    """A class in winter time, whose quiz is due on a Friday at 18:00 in Berlin."""
    revisions.take_file(LESSON + quiz_of(VOTES))
    made = members.open_class(
        User.objects.create_superuser("ines"),
        SchoolClass(name="Winter", time_zone="Europe/Berlin", opens_on=date(2027, 1, 11)),
    )
    students = [User.objects.create_user(name) for name in ("zoe", "ben", "emile")]
    for user in students:
        members.enrol(made, user, JoinMethod.CODE)
    roster_import.apply(made, roster.read(ROSTER).rows)
    guesses = matching.guess_lines(made).undisputed
    members.match(made, [(one.invitation.pk, one.person.pk) for one in guesses])
    for title, marks in MARKS.items():
        column = columns.add_column(made, title=title, points=Decimal(100), weight=Decimal(1))
        for user, mark in zip(students, map(Decimal, marks), strict=True):
            cell_values.record_decision(
                column, user, "override", actor=None, reason="Read", points=mark
            )
    rules = {"due_at": datetime(2027, 1, 22, 17, tzinfo=UTC), "time_limit_s": 1800}
    scheduling.set_quiz(
        made, Quiz.objects.get(name="check-9-1"), rules=rules, points=Decimal(10), weight=Decimal(1)
    )
    return made


def press(page, name, role="button"):
    with page.expect_navigation():
        page.get_by_role(role, name=name, exact=True).click()


def test_a_term_is_graded_and_copied_into_summer_time(page, live_site, school):
    log_in(page, live_site, school.created_by)
    page.goto(f"{live_site}/classes/{school.pk}/gradebook/scheme/")
    press(page, "Add a category", "link")
    page.get_by_label("Name", exact=True).fill("Essays")
    page.get_by_label("Lowest scores to drop").fill("1")
    for title in MARKS:
        page.get_by_label(title).check()
    press(page, "Save the category")
    press(page, "Save the category")
    page.get_by_label("Scale").fill("A 90\nB 80\nF 0")
    press(page, "Save the scale")
    press(page, "Save the scale")

    with page.expect_navigation():
        page.get_by_label("Class tabs").get_by_text("Grades").click()
    page.locator("select[name=section]").select_option(label="Monday")
    press(page, "Find")
    expect(page.locator(".grades tbody th a")).to_have_text(["Zoë Adler", "Émile Éluard"])
    zoe, panel = page.locator(".grades tbody tr").first, page.locator("#why")
    zoe.locator("td.total").click()
    expect(panel).to_contain_text("80 % gives the grade B")
    zoe.locator("td.lowest").click()
    expect(panel).to_contain_text("so it is dropped")
    panel.get_by_text("Set by hand", exact=True).click()
    panel.get_by_label("Points").fill("100")
    panel.get_by_label("Why").first.fill("Rewritten")
    panel.get_by_role("button", name="Set it").click()
    expect(zoe.locator("td.total")).to_have_text("100 %A")
    expect(zoe.locator("td.lowest")).to_have_text("80")
    expect(page.locator(".grades tfoot td.part")).to_have_text("97.5 %")

    press(page, "Settings", "link")
    press(page, "Copy for next term", "link")
    page.get_by_label("Name", exact=True).fill("Summer")
    page.get_by_label("First day").fill("2027-04-12")
    page.get_by_label("Archive the old class now").check()
    press(page, "Preview the dates")
    expect(page.locator(".date-list")).to_contain_text("Fri 23 April 2027, 18:00")
    press(page, "Create the copy")
    expect(page.get_by_role("heading", level=1)).to_have_text("Summer")
    press(page, "Assessments", "link")
    due = page.locator("time[datetime='2027-04-23T16:00:00Z']")
    expect(due).to_contain_text("Fri 23 April 2027, 18:00")
    page.goto(f"{live_site}/classes/{school.pk}/")
    expect(page.get_by_role("main")).to_contain_text("This class is archived")


def test_a_date_is_printed_once_and_the_admin_shares_the_theme(new_context, live_site, school):
    for zone, words, tooltip in (
        ("Europe/Paris", "Fri 22 January 2027, 18:00", ""),
        ("America/Chicago", "Fri 22 January 2027, 18:00 Europe/Berlin", "11:00 in your time zone"),
    ):
        page = new_context(timezone_id=zone).new_page()
        log_in(page, live_site, school.created_by)
        page.goto(f"{live_site}/classes/{school.pk}/quizzes/")
        expect(page.locator("main time")).to_have_text(words)
        assert page.locator("main time").evaluate("(time) => time.title").endswith(tooltip)

    root, theme = page.locator("html"), page.get_by_role("button", name="Theme")
    with page.expect_response("**/theme/"):
        theme.click()
    press(page, "Lessons", "link")
    expect(root).to_have_attribute("data-theme", "light")
    with page.expect_response("**/theme/"):
        theme.click()
    expect(root).to_have_class("dark")
    sidebar = page.get_by_role("navigation", name="Sidebar")
    page.set_viewport_size({"width": 768, "height": 720})
    expect(sidebar).to_be_hidden()
    page.locator("[x-on\\:click*=sidebarToggle]:visible").click()
    sidebar.get_by_role("button", name="Close").click()
    expect(sidebar).to_be_hidden()
    page.set_viewport_size({"width": 1280, "height": 720})
    page.get_by_role("navigation", name="Teaching").get_by_role("link", name="Classes").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Classes")
    expect(root).to_have_attribute("data-theme", "dark")
