"""A visitor goes from the navigation to a passed exercise, with nothing but the page."""

from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from academy.operations.exercise.main import main as exercise
from labs.exercises import site_client
from labs.sandbox.student.limits import SOURCE_BYTES_MAX
from tests.browser.axe import violations
from tests.browser.exercise_page import HEAD, write

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

JUDGED = {"timeout": 90_000}


def test_from_an_empty_file_to_a_passed_exercise(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.on("console", lambda said: "Content Security" in said.text and errors.append(said.text))
    page.on("dialog", lambda dialog: dialog.accept())
    page.goto(f"{live_site}/concepts/")
    page.get_by_label("Site").get_by_role("link", name="Practice").click()
    page.locator("#ready").get_by_role("link", name="Echo").click()
    page.get_by_role("tab", name="Task").press("ArrowRight")
    expect(page.get_by_role("tabpanel")).to_contain_text("msg.reply")

    write(page, "if True print()")
    page.get_by_role("button", name="Run once").click()
    expect(page.get_by_role("heading", name="Syntax error")).to_be_visible(**JUDGED)
    expect(page.get_by_role("button", name="Go to line 5")).to_be_visible()

    write(page, "msg.reply(msg.echo)")
    page.get_by_role("button", name="Run once").click()
    expect(page.locator(".line-advice")).to_contain_text("name of its field", **JUDGED)

    write(page, "1 / 0")
    page.get_by_role("button", name="Run once").click()
    expect(page.locator("#result")).to_contain_text("ZeroDivisionError", **JUDGED)
    expect(page.get_by_role("button", name="Go to line 5")).to_be_visible()
    page.get_by_role("heading", name="How it failed").wait_for()
    page.get_by_role("link", name="See how it failed").click()
    page.locator("lab-run").scroll_into_view_if_needed()
    page.get_by_role("tab", name="Output").click()
    expect(page.locator(".output .now")).to_contain_text("ZeroDivisionError", **JUDGED)
    expect(page.locator(".output")).to_contain_text("<b>heard</b>")

    page.route("**/save/", lambda route: route.abort())
    write(page, 'msg.reply(echo="NO".lower())')
    page.get_by_text("The site is not responding").wait_for()
    page.reload()
    page.unroute("**/save/")
    page.get_by_role("button", name="Use this code").click()
    page.keyboard.press("Control+Enter")
    expect(page.locator(".story")).to_contain_text("echo_ok {echo: no}", **JUDGED)
    expect(page.get_by_role("heading", name="How it failed")).to_be_in_viewport()
    page.get_by_role("button", name="n1 gets echo from c1").press("Enter")
    expect(page.locator("[data-mark=cited]")).to_contain_text('msg.reply(echo="NO".lower())')
    expect(page.locator(".story [role=status]")).to_contain_text("4 to 5")
    moment = page.locator("[data-selected] a")
    moment.click()
    expect(page.locator("lab-run")).to_be_in_viewport()
    at_us = int(moment.get_attribute("data-at-us"))
    assert page.locator("lab-run").evaluate("run => run.clock.t_us") == at_us
    expect(page.locator("lab-run .pill")).to_have_text("clients")
    assert page.locator("lab-run").evaluate("run => run.view.inspectorTools().showCode") is None
    page.locator("[data-kind=violation] a").click()
    page.get_by_role("tab", name="Operations").click()
    expect(page.locator("[data-offends]")).to_contain_text('ok "no"', **JUDGED)
    assert violations(page, "a counterexample") == []

    page.set_viewport_size({"width": 390, "height": 800})
    page.emulate_media(color_scheme="dark", reduced_motion="reduce")
    write(page, "msg.reply(echo=msg.echo)")
    page.keyboard.press("Control+Enter")
    expect(page.locator("#standing")).to_contain_text("Passed", **JUDGED)
    page.keyboard.insert_text(f"#{'x' * SOURCE_BYTES_MAX}")
    expect(page.locator("[data-notice]")).not_to_be_empty()
    page.keyboard.press("Control+z")
    expect(page.locator("[data-notice]")).to_be_empty()
    page.keyboard.press("Escape")
    page.keyboard.press("Tab")
    expect(page.locator(".ace_editor:focus-within")).to_have_count(0)

    page.get_by_role("tab", name="Versions").click()
    expect(page.locator(".versions [data-outcome]")).to_have_text(["Passed", "Failed"])
    page.get_by_role("button", name="Restore version 3").click()
    expect(page.locator(".ace_content")).to_contain_text("1 / 0", **JUDGED)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    assert violations(page, "a passed exercise") == []
    assert errors == []


@pytest.mark.full
def test_from_ones_own_editor_to_the_player_and_back(
    page, live_site, tmp_path, monkeypatch, capsys
):
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    monkeypatch.chdir(tmp_path)
    assert exercise(["start", "echo"]) == 0
    assert exercise(["test", "echo", "echo/node.py"]) == 1

    page.goto(f"{live_site}/accounts/signup/")
    page.locator("[name=username]").fill("edith")
    for field in page.locator("[type=password]").all():
        field.fill("correct-horse-9")
    field.press("Enter")
    page.get_by_text("edith").first.wait_for()
    page.goto(f"{live_site}/runs/")
    page.get_by_label("The file of an exported run").set_input_files("echo/echo-failure.run")
    page.get_by_role("button", name="Import").click()
    page.get_by_role("tab", name="Output").click()
    expect(page.locator(".output")).to_contain_text("c1 sent Hello", **JUDGED)

    page.goto(f"{live_site}/accounts/tokens/")
    page.get_by_label("Let it read my practice verdicts").check()
    page.get_by_role("button", name="Create a token").click()
    monkeypatch.setenv("ACADEMY_TOKEN", page.locator(".link-list code").inner_text())
    assert violations(page, "a new token") == []
    large = tmp_path / "node.wasm"  # above the limit of ordinary requests
    large.write_bytes(b"\0asm\1\0\0\0" + bytes(3_000_000))
    assert exercise(["submit", "echo", str(large), "--site", live_site]) != 0  # it is no node
    assert "Saved as version" in capsys.readouterr().out
    with monkeypatch.context() as patch:  # the site refuses before it has read the body
        patch.setenv("ACADEMY_TOKEN", "academy_" + "x" * 32)
        assert exercise(["submit", "echo", str(large), "--site", live_site]) == 1

    page.goto(f"{live_site}/exercises/echo/")
    expect(page.get_by_text("you cannot edit it here")).to_be_visible()
    assert violations(page, "a module") == []
    with page.expect_download() as download:
        page.get_by_role("link", name="Download the Python starter").click()
    ZipFile(download.value.path()).extractall("unpacked")
    assert site_client.main(["test"], tmp_path / "unpacked" / "echo") == 1
    assert "got no reply" in capsys.readouterr().out.rpartition("This is practice")[2]
    (tmp_path / "node.py").write_text(f"{HEAD}    msg.reply(echo=msg.echo)\n")
    page.get_by_label("upload your .py files").set_input_files("node.py")
    page.get_by_role("button", name="Upload and test").click()
    expect(page.locator("#standing")).to_contain_text("Passed", **JUDGED)
    expect(page.get_by_text("you cannot edit it here")).to_be_hidden()
    assert errors == []
