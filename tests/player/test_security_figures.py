"""The pictures of the security labs show where a request really stopped, and what it carried."""

import pytest

from labs.catalog import find
from labs.pages.figures import figure_of
from lessons.content import course_files
from lessons.content.text import parse
from tests.player.figure_page import figure_in, show_everything
from tests.player.guide_steps import go_back, read_phase
from tests.tiers import covering

pytestmark = pytest.mark.slow

# The title of the stop nearest to the cross that marks a refusal.
BLOCKED_AT = """() => {
  const picture = document.querySelector(".figure-picture");
  const cross = picture.querySelector("circle.thick");
  const distance = (title) => Math.abs(title.getAttribute("x") - cross.getAttribute("cx"));
  const titles = [...picture.querySelectorAll("text.strong[text-anchor=middle]")];
  return cross && titles.sort((a, b) => distance(a) - distance(b))[0].textContent;
}"""

# The value of a control's widget, which follows the run's log.
VALUE_OF = """(name) => {
  const { widgets } = document.querySelector("lab-run").view.controls;
  const { control, index } = widgets.find((widget) => widget.control.name === name);
  return control.options[index].value;
}"""


def play(reader, slug, name, *moves):
    """Opens a figure, chooses each (control, label), and waits for its effect."""
    figure = next(one for one in find(slug).info()["figures"] if one["name"] == name)
    reader.open(slug, figure)
    reader.resize(1440, 900)
    for control_name, label in moves:
        control = next(one for one in figure["controls"] if one["name"] == control_name)
        reader.operate(control, [one["label"] for one in control["options"]].index(label))
        reader.advance(5_000_000)
    return reader.page.locator(".figure-picture")


@pytest.mark.full
@pytest.mark.parametrize(
    ("defence", "page", "gate", "has_cookie"),
    [
        ("SameSite=Lax", "Fan page", "Login", False),
        ("SameSite=Lax", "Blog", None, True),
        ("Token", "Blog", "Token", True),
    ],
)
def test_the_cookie_travels_with_a_forged_form(engine_reader, defence, page, gate, has_cookie):
    picture = play(engine_reader, "access", "csrf", ("csrf", defence), ("form", page))
    assert ("Alice's cookie" in picture.text_content()) == has_cookie
    assert picture.page.evaluate(BLOCKED_AT) == gate


@pytest.mark.full
@pytest.mark.parametrize(
    ("forgery", "gate"),
    [("Self-signed", "Chain"), ("Other name", "Name"), ("Copied", "Private key")],
)
def test_a_forged_certificate_stops_at_the_check_that_it_fails(engine_reader, forgery, gate):
    moves = ("presented", forgery), ("upkeep", "Connect")
    assert play(engine_reader, "crypto", "certificates", *moves).page.evaluate(BLOCKED_AT) == gate


@pytest.mark.full
def test_a_refusal_is_cleared_when_its_check_is_turned_off(engine_reader):
    attack = ("attack", "Ask for Bob's order")
    assert play(engine_reader, "access", "layers", attack).page.evaluate(BLOCKED_AT) == "Gateway"
    picture = play(engine_reader, "access", "layers", attack, ("gateway_checks", "Off"))
    assert picture.page.evaluate(BLOCKED_AT) is None


GATES = [
    ("access", "injection", "queries", "filtered"),
    ("access", "xss", "page_headers CSP", "csp"),
    ("access", "ssrf", "redirects", "off"),
    ("access", "stride", "gateway_checks", "login"),
    ("access", "webhooks", "webhooks", "signed"),
    ("access", "cors", "cors", "allowlist"),
    ("access", "csrf", "csrf Token", "token"),
    ("identity", "factors", "method", "totp"),
    ("identity", "audience", "audience", "on"),
    ("identity", "labels", "model", "mac"),
    ("crypto", "at-rest", "at_rest Data key", "envelope"),
    ("crypto", "certificates", "revocation", "on"),
]


@pytest.mark.full
@pytest.mark.parametrize(
    ("slug", "name", "gate", "value"),
    covering(GATES, lambda slug, *_: {slug}),
)
def test_a_tap_on_a_gate_moves_its_control(engine_reader, slug, name, gate, value):
    page, target = engine_reader.page, f'[data-target="gate {gate}"]'
    play(engine_reader, slug, name)
    engine_reader.resize(390, 800)
    box = page.locator(target).bounding_box()
    assert min(box["width"], box["height"]) >= 44
    label = page.locator(target).get_attribute("aria-label")
    engine_reader.click(target)
    engine_reader.advance(500_000)
    assert page.evaluate(VALUE_OF, gate.split()[0]) == value
    assert page.locator(target).get_attribute("aria-label") != label


@pytest.mark.full
def test_a_gate_is_no_button_if_the_lesson_leaves_its_control_out(engine_reader):
    engine_reader.open("access", figure_of(find("access").info(), "stride", controls=["threat"]))
    assert not engine_reader.page.locator('[data-target^="gate"]').count()


def test_a_gate_counts_as_its_control_in_a_guide_and_works_by_keyboard(engine_reader):
    text = parse(
        '---\nid: "9.1"\ntitle: Gates\n---\n# Gates\n\n'
        ":::{lab} access\n:name: one\n:figure: stride\n:::\n\n"
        ":::{guide} one\n1. Check all. {needs: gateway_checks} {see: gateway_checks = all}\n\n"
        "   Done.\n:::\n"
    )
    page = engine_reader.page
    engine_reader.open("access", figure_in(text.labs[0]), text.parts[-1], name="one")
    show_everything(page)
    engine_reader.click('[data-target="gate service_checks"]')
    go_back(engine_reader)
    for phase in ("watch", "result"):
        page.locator('[data-target="gate gateway_checks"]').press("Enter")
        engine_reader.advance(500_000)
        assert read_phase(page) == phase


def test_nothing_marks_the_break_in_before_the_reader_responds(engine_reader):
    picture = play(engine_reader, "access", "incident")
    engine_reader.advance(12_000_000)
    assert not picture.page.locator(".figure .tone-bad, .figure-number.bad").count()
    assert not picture.page.locator(".figure-status").text_content()
    engine_reader.click('.figure [data-action="patch"]')
    engine_reader.advance(500_000)
    assert picture.locator("rect.tone-bad").count()
    engine_reader.click('[data-target="backup 4"]')
    engine_reader.advance(4_000_000)
    assert picture.page.locator("[data-number=leaving] b").text_content() == "0"


@pytest.mark.full
def test_the_refused_part_of_a_burst_is_in_plain_sight_on_a_phone(engine_reader):
    picture = play(engine_reader, "ratelimit", "token-bucket")
    engine_reader.resize(390, 800)
    engine_reader.click('[data-control="send"] button')
    engine_reader.advance(100_000)
    for _ in range(4):
        engine_reader.advance(100_000)
        crosses = [one.bounding_box() for one in picture.locator(".layer-marks path").all()]
        client = picture.locator("text:text-is('Client')").bounding_box()
        assert len(crosses) == 4
        assert min(cross["x"] for cross in crosses) > client["x"] + client["width"] / 2 + 30


@pytest.mark.full
def test_no_common_position_of_the_sliders_reaches_zero_trust():
    figure = next(one for one in find("access").figures if one.name == "intruder")
    solution = {"encryption": "wires", "grant": "one", "callers": "orders"}
    places = [[one.value for one in c.options].index(solution[c.name]) for c in figure.controls]
    assert places == [2, 1, 2]


@pytest.mark.full
def test_each_letter_of_stride_keeps_the_outcome_of_its_attack(engine_reader):
    picture = play(engine_reader, "access", "stride", ("gateway_checks", "Login"))
    for threat in ("spoofing", "disclosure"):
        engine_reader.click(f'[data-target="threat {threat}"]')
        engine_reader.advance(5_000_000)
    assert {"S ✓ stopped", "T", "I ✗ worked"} <= set(picture.locator("text").all_text_contents())


@pytest.mark.full
@pytest.mark.parametrize(
    ("name", "target", "shown"),
    [
        ("orders", "order 1042 old", "GET /v1/orders/1042"),
        ("ssrf", "url alias", "cat.mallory.example/token"),
    ],
)
def test_a_click_in_the_picture_sends_its_request(engine_reader, name, target, shown):
    picture = play(engine_reader, "access", name)
    engine_reader.click(f'[data-target="{target}"]')
    engine_reader.advance(4_000_000)
    assert shown in picture.text_content()


@pytest.mark.full
def test_the_security_lesson_has_at_most_three_controls_in_a_figure_if_each_button_counts():
    lesson = next(file for file in course_files.read_all() if file.number == "8.8")
    for block in (one for one in lesson.text.labs if one.view):
        controls = figure_in(block)["controls"]
        count = sum(len(one["options"]) if one["kind"] == "buttons" else 1 for one in controls)
        assert count <= 3, block.name


@pytest.mark.full
def test_the_role_figure_can_express_the_solution_of_its_challenge():
    lab = find("identity")
    figure = next(one for one in lab.figures if one.name == "role")
    offered = [(one.action, one.args) for control in figure.controls for one in control.options]
    challenge = next(one for one in lab.challenges if one.name == "narrow-role")
    assert [one for one in challenge.solution if one[1:] not in offered] == []
