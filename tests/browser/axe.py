"""Runs axe-core on a page, and reports its serious and critical violations."""

from importlib.resources import files
from urllib.parse import urljoin

from tests.tiers import choose_breadth

AXE = (files("axe_playwright_python") / "axe.min.js").read_text()
GRAVE = ["serious", "critical"]
# Measuring contrast takes most of the time, and a lesson has hundreds of texts that look alike.
# Two are alike if they and all their ancestors have the same tags, classes, colours and type.
ALIKE_MAX = choose_breadth(2, 10**6)
CONFIGURE = """([grave, alikeMax]) => {
  const STYLES = ["color", "fill", "backgroundColor", "backgroundImage", "opacity", "font"];
  const [kinds, numbers, measured] = [new Map([[null, -1]]), new Map(), []];
  const kindOf = (element) => {
    if (!kinds.has(element)) {
      const style = getComputedStyle(element);
      const own = [element.tagName, element.classList, ...STYLES.map((name) => style[name])];
      const look = [kindOf(element.parentElement), ...own].join("|");
      if (!numbers.has(look)) numbers.set(look, numbers.size);
      kinds.set(element, numbers.get(look));
    }
    return kinds.get(element);
  };
  const hasText = (window.hasText ??= axe.utils.getRule("color-contrast").matches);
  const matches = (element, ...others) => {
    const kind = kindOf(element);
    measured[kind] ??= 0;
    return measured[kind] < alikeMax && hasText(element, ...others) && ++measured[kind] > 0;
  };
  const mild = axe
    .getRules()
    .map(({ ruleId }) => axe.utils.getRule(ruleId))
    .filter(({ impact }) => impact && !grave.includes(impact))
    .map(({ id }) => ({ id, enabled: false }));
  // The label of a drawn box is its name, and a wire has none. axe would count their readings too.
  const LABEL_RULE = "label-content-name-mismatch";
  const hasLabel = (window.hasLabel ??= axe.utils.getRule(LABEL_RULE).matches);
  const isNamedBox = (element) => {
    const name = element.matches("g") && element.querySelector(".id, .box-name")?.textContent;
    return name && element.ariaLabel?.includes(name.replace("…", ""));
  };
  const labels = {
    id: LABEL_RULE,
    tags: ["wcag21a"], // without "experimental", which would keep it from running
    matches: (element, ...others) =>
      hasLabel(element, ...others) && !isNamedBox(element) && !element.matches(".board-wire"),
  };
  axe.configure({ rules: [{ id: "color-contrast", matches }, labels, ...mild] });
}"""
# A lab gets no frame meanwhile: drawing it would take longer than the rules.
RUN_AXE = """async (options) => {
  const waiting = [...document.querySelectorAll("lab-run")].filter((lab) => lab.frames.raf);
  for (const lab of waiting) cancelAnimationFrame(lab.frames.raf);
  const { violations } = await axe.run({ resultTypes: ["violations"], ...options });
  for (const lab of waiting) lab.frames.frame(performance.now());
  return violations;
}"""
SET_THEME = """async (theme) => {
  document.documentElement.dataset.theme = theme;
  await null; // the admin's skin follows in a microtask
  for (const one of document.getAnimations()) if (one instanceof CSSTransition) one.finish();
}"""
PHONE, DESKTOP = 320, 1280
ABOUT_COLOUR = ["color-contrast", "link-in-text-block"]
READY = (
    "() => { const p = document.querySelector('lab-run'); return p.view && p.viewer.now?.state; }"
)
PLAY = (
    "() => { const p = document.querySelector('lab-run'); if (!p.clock.playing) "
    "p.transport.play(); }"
)
PLAYING = (
    "() => { const p = document.querySelector('lab-run'); return p.clock.playing && "
    "p.viewer.now.t_us > 0; }"
)


def violations(page, path, **options):
    """Each as one line: where, the rule, how grave, what it says."""
    if not page.evaluate("() => Boolean(window.hasText)"):
        page.evaluate(AXE)
    page.evaluate(CONFIGURE, [GRAVE, ALIKE_MAX])
    found = page.evaluate(RUN_AXE, options)
    return [
        f"{path}: {node['target']}: {one['id']} ({one['impact']}): "
        f"{' '.join((node.get('failureSummary') or '').split())[:240]}"
        for one in found
        if one["impact"] in GRAVE
        for node in one["nodes"]
    ]


def set_view(page, width, theme):
    page.set_viewport_size({"width": width, "height": 740})
    page.emulate_media(color_scheme=theme, reduced_motion="reduce")


def change_view(page, width, theme):
    """Of the open page, which is cheaper than loading it and axe again."""
    set_view(page, width, theme)
    page.evaluate("() => new Promise(requestAnimationFrame)")  # pictures follow the width
    page.evaluate(SET_THEME, theme)


def visit(page, address, width, theme):
    """Loads a page and starts its lab, if it has one. Returns the status."""
    set_view(page, width, theme)
    page.context.add_cookies([{"name": "theme", "value": theme, "url": urljoin(address, "/")}])
    status = page.goto(address).status
    if page.locator("lab-run").count():
        page.locator("lab-run").first.scroll_into_view_if_needed()  # out of sight nothing runs
        page.wait_for_function(READY)
        page.evaluate(PLAY)
        page.wait_for_function(PLAYING)
    assert page.evaluate("document.documentElement.dataset.theme") == theme
    return status


def find_overflow(page, path):
    width = page.viewport_size["width"]
    wide = page.evaluate("document.documentElement.scrollWidth")
    return [f"{path} is {wide} px wide at {width} px"] if wide > width else []


def in_the_dark(page, path):
    """Of the open page, after the reader has changed the theme, which changes only colours."""
    page.evaluate(SET_THEME, "dark")
    return violations(page, f"{path} in the dark", runOnly=ABOUT_COLOUR)


def check_views(page, name, views):
    """Of the open page, at each width and theme. A second theme at a width changes only colours."""
    found, widths = [], set()
    for width, theme in views:
        change_view(page, width, theme)
        rules = {"runOnly": ABOUT_COLOUR} if width in widths else {}
        found += violations(page, f"{name} at {width} px, {theme}", **rules)
        found += find_overflow(page, name)
        widths.add(width)
    return found


def check_page(page, name):
    page.set_viewport_size({"width": 320, "height": 900})
    assert page.evaluate("() => document.documentElement.scrollWidth") <= 320, name
    assert violations(page, name) == []
    page.set_viewport_size({"width": 1440, "height": 900})
