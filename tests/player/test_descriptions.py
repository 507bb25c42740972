"""Every figure of the course says in words what its picture shows.

tests/player/figure_page.py also checks the words of any figure wherever a test looks at it, as at
each step of each guide.
"""

import json
import re

import pytest

from academy.runtime.paths import ROOT
from labs.catalog import find, slugs
from labs.engine.chunks import Run
from labs.engine.simulation import Simulation
from labs.pages.pictures import describe_figure, find_picture
from labs.real import registry
from tests.javascript.node import evaluate
from tests.web.course.course_text import LESSONS

BLOCKS = [
    pytest.param(block, id=f"{lesson.number}-{block.name}")
    for lesson in LESSONS
    for block in lesson.text.labs
    if block.view
]
DESCRIBE_ALL = """async ([root, labs, cases]) => {
  (await import("node:module")).registerHooks({
    resolve: (name, context, next) => next(name[0] === "/" ? root + name : name, context),
  });
  const { Store } = await import("/static/player/run/store.js");
  const { Playback } = await import("/static/player/run/playback.js");
  const { viewOf } = await import("/static/player/figure/view.js");
  console.debug = () => {};
  // The drawing kit prepares a canvas for measuring text, which descriptions do not use.
  const canvas = { getContext: () => ({}) };
  globalThis.document = { createElement: () => canvas, fonts: new EventTarget() };
  const found = {};
  for (const { slug, figure, settings, chunk } of cases) {
    const { describe } = (await import(`/${figure.module}`)).default;
    const store = new Store();
    store.add(chunk);
    for (const t_us of [0, chunk.to_us - 1]) {
      const state = new Playback(store).moveTo(t_us);
      const moment = { lab: labs[slug], store, state, t_us, settings, marks: () => [] };
      found[`${slug} ${figure.name} at ${t_us}`] = describe(viewOf(moment, figure));
    }
  }
  return found;
}"""


def read_picture(slug, figure):
    return (ROOT / find_picture(slug, figure["picture"]).module).read_text()


def has_description(slug, figure):
    return bool(re.search(r"definePicture\(.*\bdescribe", read_picture(slug, figure), re.DOTALL))


def simulate_beginning(lab, figure):
    scenario = lab.scenario(figure["scenario"])
    settings = lab.fill_parameters(scenario.parameters | figure["parameters"])
    chunk = Run(Simulation(lab, settings, scenario.seed)).next_chunk([])
    return {
        "slug": lab.slug,
        "figure": describe_figure(lab, figure),
        "settings": settings,
        "chunk": json.loads(chunk.frame(0)),
    }


@pytest.mark.parametrize("block", BLOCKS)
def test_a_picture_in_a_lesson_has_a_description_or_is_a_road_which_describes_itself(block):
    lab = registry.labs().get(block.lab) or find(block.lab)
    figure = block.view.of(lab.info())
    assert has_description(block.lab, figure) or "drawRoad(" in read_picture(block.lab, figure)


@pytest.mark.slow
def test_a_description_is_complete_in_every_figure_that_shares_its_picture():
    labs = {slug: find(slug).info() for slug in slugs()}
    cases = [
        simulate_beginning(find(slug), figure)
        for slug, info in labs.items()
        for figure in info["figures"]
        if has_description(slug, figure)
    ]
    found = evaluate(DESCRIBE_ALL, [ROOT.as_uri(), labs, cases])
    assert found
    broken = re.compile(r"undefined|null|NaN|\[object")
    assert not [(name, words) for name, words in found.items() if broken.search(json.dumps(words))]
