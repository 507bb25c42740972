"""The table of grades in a browser: arrow keys, a cell's explanation beside it, a decision shown at
once; and without JavaScript.
"""

from decimal import Decimal

import pytest

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.gradebook import cell_values, columns
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
CELL = "table.grades tbody tr:nth-child({row}) td:nth-child({column})"


@pytest.fixture
def school(live_site):
    """Three students, two columns marked by hand; ada has 30 of 40 in the first."""
    ines = User.objects.create_superuser("ines")
    made = members.open_class(ines, SchoolClass(name="Systems"))
    for name in ("ada", "bob", "cyd"):
        members.enrol(made, User.objects.create_user(name), JoinMethod.CODE)
    talk = columns.add_column(made, title="Talk", points=Decimal(40), weight=Decimal(1))
    columns.add_column(made, title="Project", points=Decimal(100), weight=Decimal(3))
    cell_values.record_decision(
        talk,
        User.objects.get(username="ada"),
        "override",
        actor=ines,
        reason="Heard",
        points=Decimal(30),
    )
    return {"address": live_site, "path": f"/classes/{made.pk}/gradebook/", "ines": ines}


def cell(page, row, column):
    return page.locator(CELL.format(row=row, column=column))


def focused(page):
    """Row and column of the cell that has the focus, counted from 1, names being column 1."""
    return page.evaluate(
        "() => { const c = document.activeElement; return [c.parentElement.sectionRowIndex + 1, "
        "c.cellIndex + 1]; }"
    )


def test_a_menu_of_the_preview_reads_the_file_again_and_keeps_the_focus(page, school):
    log_in(page, school["address"], school["ines"])
    page.goto(f"{school['address']}{school['path']}import/")
    data = "username;name;Foredrag /20\nada;Søren Kjær;21\n".encode("cp1252")
    page.get_by_label("File").set_input_files({"name": "a.csv", "mimeType": "", "buffer": data})
    page.get_by_role("button", name="Preview the changes").click()
    menu = page.get_by_label("Foredrag /20")
    menu.focus()
    menu.select_option(label="Marks for Talk")
    page.get_by_text("42 of 40").wait_for()
    assert page.evaluate("document.activeElement.name") == "role"
    page.get_by_label("Why").fill("Bonus")
    page.get_by_label("Count 1 mark above the maximum as extra credit").check()
    page.get_by_role("button", name="Set 1 number").click()
    page.get_by_text("1 grade is set.").wait_for()


def test_arrow_keys_walk_through_the_cells_and_enter_explains_one(page, school):
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    cell(page, 1, 2).focus()
    walk = {
        "ArrowDown": [2, 2],
        "ArrowRight": [2, 3],
        "ArrowUp": [1, 3],
        "End": [1, 4],
        "Home": [1, 2],
        "ArrowLeft": [1, 2],
    }
    for key, at in walk.items():
        page.keyboard.press(key)
        assert focused(page) == at, key
    # Tab passes the table in one step
    assert page.locator("table.grades td[tabindex]").count() == 1
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    page.locator("#why").get_by_text("Set by hand to 30 of 40.").wait_for()
    assert page.evaluate("document.activeElement.classList.contains('why-title')")
    page.keyboard.press("Escape")
    assert focused(page) == [1, 3] and not page.locator("#why").is_visible()


def test_a_decision_beside_the_table_is_in_the_table_at_once(page, school):
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    cell(page, 2, 3).click()
    panel = page.locator("#why")
    panel.get_by_text("Set by hand", exact=True).click()
    panel.get_by_label("Points").fill("4e1")
    panel.get_by_label("Why").first.fill("Heard it")
    panel.get_by_role("button", name="Set it").click()
    panel.get_by_text("is not a number of points").wait_for()
    assert panel.get_by_label("Why").first.input_value() == "Heard it"
    panel.get_by_label("Points").fill("20")
    panel.get_by_role("button", name="Set it").click()
    panel.get_by_text("Your decision is saved.").wait_for()
    page.locator("table.grades:not([aria-busy])").wait_for()
    assert (cell(page, 2, 3).inner_text(), cell(page, 2, 2).inner_text()) == ("20", "50 %")


def numbers(page):
    """Every number of the table, line by line, the means last."""
    return page.eval_on_selector_all(
        "table.grades :is(tbody, tfoot) tr",
        "(rows) => rows.map((row) => [...row.cells].map((c) => c.innerText))",
    )


def decide(page, how, button, **typed):
    panel = page.locator("#why")
    panel.get_by_text(how, exact=True).first.click()
    form = panel.locator("details[open]:has(.button) form").last
    for name, value in typed.items():
        form.locator(f"[name={name}]").fill(value)
    form.get_by_role("button", name=button).click()
    panel.get_by_text("Your decision is saved.").wait_for()
    page.locator("table.grades:not([aria-busy])").wait_for()


@pytest.mark.full
def test_after_a_decision_the_table_is_what_a_new_page_would_show(page, school):
    """Means and totals too, whichever way the cell came to say something else."""
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    seen = []
    steps = [
        ("Set by hand", "Set it", {"points": "10", "reason": "Heard"}),
        ("Exempt", "Exempt", {"reason": "Ill"}),
    ]
    for how, button, typed in [
        *steps,
        ("Undo the decision", "Undo", {"reason": "Was not"}),
    ]:
        cell(page, 2, 3).click()
        page.locator("#why").get_by_text("Set by hand", exact=True).wait_for()
        decide(page, how, button, **typed)
        seen.append(numbers(page))
        page.reload()
        assert numbers(page) == seen[-1], how
    assert [rows[-1][1:] for rows in seen] == [
        ["50 %", "20", "–"],
        ["75 %", "30", "–"],
        ["75 %", "30", "–"],
    ]


@pytest.mark.full
def test_back_from_a_cell_of_its_own_page_the_table_is_new(page, school):
    page.set_viewport_size({"width": 390, "height": 740})
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    cell(page, 2, 3).click()
    page.wait_for_url("**/cells/**")
    page.get_by_text("Set by hand", exact=True).click()
    page.locator("#set_points").fill("10")
    page.locator("#set_reason").fill("Heard")
    page.get_by_role("button", name="Set it").click()
    page.get_by_text("Your decision is saved.").wait_for()
    while not page.url.endswith("/gradebook/"):
        page.go_back()
    assert numbers(page)[-1][1:] == ["50 %", "20", "–"]


@pytest.mark.full
def test_on_a_phone_the_table_scrolls_inside_and_a_cell_opens_as_a_page(page, school):
    page.set_viewport_size({"width": 360, "height": 740})
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    assert page.evaluate("document.documentElement.scrollWidth") <= 360
    cell(page, 1, 3).click()
    page.wait_for_url("**/cells/**")
    assert page.get_by_role("heading", name="Why this number?").is_visible()
    assert page.evaluate("document.documentElement.scrollWidth") <= 360


@pytest.mark.full
def test_without_javascript_a_student_leads_to_each_cell(browser, school):
    context = browser.new_context(java_script_enabled=False)
    page = context.new_page()
    log_in(page, school["address"], school["ines"])
    page.goto(school["address"] + school["path"])
    assert page.get_by_text("Open a student to see how").is_visible()
    page.get_by_role("link", name="ada").click()
    page.get_by_role("link", name="Talk").click()
    page.get_by_text("Exempt", exact=True).first.click()
    page.locator("#exempt_reason").fill("Ill")
    page.get_by_role("button", name="Exempt").click()
    assert page.get_by_text("The student is exempt, so this column does not count.").is_visible()
    context.close()
