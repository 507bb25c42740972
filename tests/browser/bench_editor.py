"""How quickly the editor opens lesson 8.5 and draws a key. Figures as JSON, not a test.

    python3 manage.py test -- tests/browser/bench_editor.py -q -s

To compare it with 0.5.0, whose editor is Ace with cards, copy this file into a checkout of that
release and run both in turn. `ready_ms` is the median time from the request until one can type,
with warm caches. `key_ms` runs from a key until it is drawn.
"""

import json
from statistics import median, quantiles

import pytest

from academy.accounts.models import User
from lessons.models import Lesson
from tests.editor_page import has_text, select
from tests.lab_page import log_in

ROUNDS = 5
WORDS = "and each of them keeps a copy of the whole log on its own disk"
IS_SETTLED = """() => document.querySelector(".sheet")
  ? !document.querySelector(".sheet [aria-busy=true]")
  : document.querySelector("iframe[name=preview]").contentDocument.querySelector("lab-run")?.view
    != null"""
WATCH = """{
  window.keys_ms = [];
  new MutationObserver(() => {
    if (document.querySelector(".editor-toolbar:not([hidden])"))
      window.ready_ms ??= performance.now();
  }).observe(document, { subtree: true, attributeFilter: ["hidden"] });
  addEventListener("keydown", ({ timeStamp }) => {
    requestAnimationFrame(() => setTimeout(() => keys_ms.push(performance.now() - timeStamp)));
  }, true);
}"""


@pytest.mark.django_db(transaction=True)
def test_the_editor(page, live_site):
    log_in(page, live_site, User.objects.create_superuser("ines"))
    address = f"{live_site}/admin/lessons/lesson/{Lesson.objects.get(number='8.5').pk}/change/"
    page.set_default_timeout(120_000)
    page.add_init_script(WATCH)
    loads_ms = []
    for _ in range(1 + ROUNDS):  # the first one fills the caches
        page.goto("about:blank")
        # The old editor asks for a preview, and the new one for a review.
        with page.expect_response(lambda response: response.url.endswith("review/")):
            page.goto(address)
        loads_ms.append(page.wait_for_function("() => window.ready_ms").json_value())
        page.wait_for_function(IS_SETTLED)
    select(page, "a concert ticket")
    page.keyboard.type(WORDS, delay=120)
    has_text(page, WORDS)
    keys_ms = page.evaluate("() => keys_ms")
    key_ms = {"median": round(median(keys_ms)), "p95": round(quantiles(keys_ms, n=20)[-1])}
    print(json.dumps({"ready_ms": round(median(loads_ms[1:])), "key_ms": key_ms}))
