"""The editor's forms show formatted text, and change only what the author has changed."""

import json
import re

import pytest
from playwright.sync_api import expect

from academy.form_drafts.models import FormDraft
from lessons.authoring.page_editor.fields import VARIABLE
from lessons.content.markdown import QUESTION_MARKDOWN
from lessons.content.text import parse
from lessons.questions import written
from tests.browser.edited_lesson import COURSE, EMPTY, LESSON, open_editor
from tests.browser.edited_lesson import ines as ines
from tests.browser.edited_lesson import lesson as lesson
from tests.editor_page import (
    block,
    choose,
    confirm,
    edit,
    go_to_end,
    has_text,
    insert,
    insert_recording,
    press,
    select,
    set_text,
    text_of,
    transfer,
    write_step,
)
from tests.lab_page import until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
WAIT_MS = 60_000
MARKUP = re.compile(r"\*\*|[\\$`↗]|\]\(|(?<!\{)\{\w")
QUESTION = r"""::::{quiz} check
:title: A *short* check

:::{question} q-votes
:type: single
:points: 1
:let-n: 3|5|7
:why: __Half__ is $\lfloor n/2 \rfloor$.
Is   _this_ [a majority](concept:majority)?

There are {{ 2*n*1 }} **votes**

- [ ] {a} 2\*3\*4 | See `quorum`.
- [x] {b} Three
:::
::::
"""
GUIDE = """:::{lab} raft
:name: first
:figure: islands
:nodes: 3
:caption: Two __islands__.
They drift apart.
:::

:::{guide} first
1. __Split__ {goal} them. {see: led >= 2}

   {hint} Drag _one_.

   There are {led} leaders.
2. Pay. {start: nodes=5} {see: pay}

   {if: led = 1} Only **one** leads.
:::
"""
REWRITE_FIELDS = """async (texts) => {
  const Field = customElements.get("formatted-field");
  const box = document.body.appendChild(document.createElement("div"));
  box.hidden = box.dataset.variables = true;
  const settings = { shape: "blocks", inQuestion: true };
  const fields = texts.map((value) => Object.assign(new Field(), { settings, value }));
  box.append(...fields);
  while (box.querySelector("[aria-busy]")) await new Promise(requestAnimationFrame);
  const untouched = fields.map(({ value }) => value);
  for (const field of fields) Object.assign(field, { given: {}, untouched: new WeakSet() });
  const rewritten = fields.map(({ value }) => value);
  box.remove();
  return [untouched, rewritten];
}"""


def find_field(dialog, label):
    """With the cursor at its end, once the site has read all fields."""
    field = dialog.get_by_role("textbox", name=label, exact=True).first
    expect(field).to_be_visible(timeout=WAIT_MS)
    expect(dialog.locator("formatted-field [aria-busy]")).to_have_count(0, timeout=WAIT_MS)
    assert not MARKUP.search(" ".join(dialog.locator("formatted-field").all_inner_texts()))
    field.evaluate("({ tiptap }) => { tiptap.commands.focus('end'); tiptap.view.focus() }")
    return field


def test_a_question_is_edited_as_formatted_text_and_its_old_draft_opens(
    ines, live_site, lesson, eventually
):
    dialog = open_editor(ines, live_site, lesson, EMPTY + QUESTION)
    edit(ines, "Three")
    expect(find_field(dialog, "Choice 1")).to_have_text("2*3*4")
    find_field(dialog, "Explanation").press_sequentially("!")
    ines.keyboard.press("Control+z")
    expect(find_field(dialog, "Question").locator("strong")).to_have_text("votes")
    expect(dialog.locator(".placeholder")).to_have_text("{{ 2*n*1 }}")
    dialog.get_by_role("button", name="Bold").click()
    ines.keyboard.type(" *or* 2 * 3 * a*b")
    confirm(dialog, "Save")
    assert text_of(ines) == EMPTY + QUESTION.replace("votes**", r"votes** *or* 2 * 3 * a\*b")

    find_field(edit(ines, "Three"), "Hint").fill("Old")
    ines.keyboard.press("Escape")
    drafts = FormDraft.objects.filter(content__contains="Old")
    eventually("the draft", lambda: ines.title() and drafts.exists())
    content = json.loads(drafts.get().content)
    content["value"]["question"] |= {"is_markdown": False, "prompt": "Is __it__ **2*3*4**?"}
    drafts.update(content=json.dumps(content))
    open_editor(ines, live_site, lesson)
    ines.get_by_role("button", name="Continue").click()
    expect(dialog.locator("[autofocus]")).to_have_text("Is __it__ 2*3*4?", timeout=WAIT_MS)


@pytest.mark.full
def test_formulas_links_and_pasted_text_in_a_question(ines, live_site, lesson):
    dialog = open_editor(ines, live_site, lesson, EMPTY + QUESTION).first
    inner = ines.get_by_role("dialog").nth(1)
    find_field(edit(ines, "Three"), "Explanation").locator(".page-formula").dblclick()
    expect(inner.get_by_label("Formula")).to_have_value("floor(n/2)")
    inner.get_by_label("Formula").fill("ceil(n/2)")
    confirm(inner, "Save")
    find_field(dialog, "Hint").press_sequentially("$2^10$ ")
    expect(dialog.locator(".question-advice")).to_contain_text("is raised. Use", timeout=WAIT_MS)
    ines.keyboard.press("Control+k")
    inner.get_by_label("Words").fill("Raft")
    inner.get_by_label("Address").fill("raft.github.io")
    confirm(inner)
    prompt = find_field(dialog, "Question")
    prompt.fill("")
    transfer(ines, texts={"text/plain": "**If** a:\n  b = 2*c*d"}, onto=prompt)
    find_field(dialog, "Question")
    for kind in ("short", "single"):
        dialog.get_by_label("Type", exact=True).select_option(kind)
        dialog.locator(f".question-own[data-type={kind}]").wait_for()
    confirm(dialog, "Save")
    for source in (
        r":why: **Half** is $\lceil n/2 \rceil$.",
        ":hint-text: $2^10$ [Raft](https://raft.github.io/)\n",
        "**If** a:\\\n&nbsp;&nbsp;b = 2\\*c\\*d\n\n- [ ] {a} 2\\*3\\*4 |",
    ):
        assert source in text_of(ines)


@pytest.mark.full
def test_a_guide_has_fields_for_its_options_and_is_recorded_again(ines, live_site, lesson):
    dialog = open_editor(ines, live_site, lesson, EMPTY + GUIDE)
    expect(ines.locator(".block .placeholder")).to_contain_text("leader", timeout=WAIT_MS)
    step = edit(ines, "Shown step by step").get_by_role("group", name="Step 2")
    find_field(dialog, "Title")
    expect(step.get_by_label("Condition 1").first).to_contain_text("A node became leader of a term")
    step.get_by_text("Hint, comments and options (2)").click()
    step.get_by_label("It is a goal").check()
    step.get_by_label("Servers", exact=True).select_option("3")
    step.get_by_label("Hint", exact=True).fill("Ask Ana.")
    find_field(step, "What happened, and why").press_sequentially("Now ")
    for key in ("Alt+F10", "ArrowLeft", "Enter", "Enter"):
        ines.keyboard.press(key)
    confirm(dialog, "Save")
    above, _, edited = text_of(ines).partition("2. Pay. {start: nodes=3} {goal} {see: pay}\n\n")
    assert above == EMPTY + GUIDE.partition("2. Pay")[0]
    assert re.match(r" +Now \{\w+\}\s+\{if: led = 1\} Only \*\*one.+\s+\{hint\} Ask Ana", edited)

    edit(ines, "Live figure", "Record a guide")
    frame = ines.locator(".editor-recorder iframe").element_handle().content_frame()
    expect(frame.get_by_label("Servers", exact=True)).to_have_value("3", timeout=WAIT_MS)
    frame.get_by_role("button", name="Start recording").click()
    until(frame, "p.session.greeted")
    frame.locator("[data-target='pay Ana']").click()
    write_step(frame, "She has paid.")
    for name in ("Add the step", "Finish"):
        frame.get_by_role("button", name=name).click()
    run = "const { seed, parameters } = document.querySelector('lab-run').session"
    recorded = frame.evaluate(f"() => {{ {run}; return [seed, parameters] }}")
    insert_recording(ines, frame)
    assert text_of(ines).startswith(EMPTY + GUIDE.partition("1. ")[0])
    assert "Split" not in text_of(ines)
    press(ines, "Publish")
    ines.goto(f"{live_site}/lessons/9.1/")
    ines.locator("[data-target='pay Ana']").click()
    expect(ines.locator("lab-run")).to_contain_text("She has paid.", timeout=WAIT_MS)
    assert ines.evaluate(f"() => {{ {run}; return [seed, parameters] }}") == recorded


@pytest.mark.full
def test_a_diagram_gets_a_caption_and_a_figure_moves_with_its_guide(ines, live_site, lesson):
    dialog = open_editor(ines, live_site, lesson)
    go_to_end(ines)
    find_field(insert(ines, "Diagram…"), "Caption").press_sequentially('A "**vote**" on `x`')
    confirm(dialog)
    expect(block(ines, "Diagram")).to_contain_text("Figure 2. A “vote” on x", timeout=WAIT_MS)
    before = text_of(ines)
    edit(ines, "Diagram").get_by_label("Label 1").fill("ask")
    confirm(dialog, "Save")
    assert text_of(ines) == before.replace("prepare", "ask")
    set_text(ines, LESSON)
    select(ines, "Five servers.")
    choose(ines, block(ines, "Live figure"), "Move to another page…")
    confirm(dialog, "Move")
    has_text(ines, "became_leader}\n:::\n\n## Two {#two}\n\n:::{exercise}")
    ines.keyboard.press("Control+z")
    assert text_of(ines) == LESSON


@pytest.mark.full
def test_the_texts_of_the_built_in_questions_survive_their_fields(ines, live_site, lesson):
    def render(text):
        return VARIABLE.findall(text), QUESTION_MARKDOWN.render(VARIABLE.sub("7", text)).split()

    open_editor(ines, live_site, lesson)
    for file in COURSE:
        questions = [written.read(one.uid, one.source) for one in parse(file.read_text()).questions]
        texts = [text for one in questions for text in (one.prompt, one.options.get("why", ""))]
        untouched, rewritten = ines.evaluate(REWRITE_FIELDS, texts)
        assert untouched == texts
        for before, after in zip(texts, rewritten, strict=True):
            assert render(after) == render(before), after
