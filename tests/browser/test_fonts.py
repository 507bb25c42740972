"""The site draws its text and its labels in the typefaces that it serves."""

import pytest
from playwright.sync_api import expect

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FONT_BYTES_MAX = 60_000
TABULAR_WIDTH = """(text) => {
    const span = Object.assign(document.createElement("span"), { className: "ui" });
    span.append(text);
    return document.querySelector("h1").appendChild(span).offsetWidth;
}"""


def fonts_used(page, selector):
    """The families that Chromium drew the element's text in, and whether each was downloaded."""
    tools = page.context.new_cdp_session(page)
    tools.send("DOM.enable")
    tools.send("CSS.enable")
    root = tools.send("DOM.getDocument")["root"]["nodeId"]
    node = tools.send("DOM.querySelector", {"nodeId": root, "selector": selector})
    fonts = tools.send("CSS.getPlatformFontsForNode", node)["fonts"]
    return {(font["familyName"].split()[0], font["isCustomFont"]) for font in fonts}


def test_text_interface_and_figures_use_small_fonts_that_the_browser_keeps(page, live_site):
    responses = []
    page.on("response", lambda response: responses.append(response))
    page.goto(f"{live_site}/labs/balancing/?figure=broken-server")
    label = "lab-run svg text:not(:empty)"
    expect(page.locator(label).first).to_be_visible()
    page.evaluate("document.querySelector('h1').insertAdjacentHTML('beforeend', '<em>Łódź</em>')")
    page.evaluate("document.body.offsetHeight && document.fonts.ready")

    assert fonts_used(page, "h1") == {("Academy", True)}
    assert fonts_used(page, ".brand") == fonts_used(page, label) == {("Inter", True)}
    assert page.evaluate(TABULAR_WIDTH, "111-(a)") == page.evaluate(TABULAR_WIDTH, "000-(a)")
    assert page.evaluate(TABULAR_WIDTH, "-") < page.evaluate(TABULAR_WIDTH, "0")
    fonts = [one for one in responses if one.request.resource_type == "font"]
    assert len(fonts) == 3, "each once: Inter, and the serif upright and in italics"
    for font in fonts:
        assert font.body().startswith(b"wOF2") and len(font.body()) < FONT_BYTES_MAX
        assert "immutable" in font.headers["cache-control"]

    page.evaluate("document.querySelector('h1').innerHTML = '<math><mo>↛</mo></math>'")
    page.evaluate("document.body.offsetHeight && document.fonts.ready")
    assert fonts_used(page, "h1 mo") == {("STIX", True)}
