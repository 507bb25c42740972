"""The page editor derives a heading's id as the site does, or links to it would break."""

from lessons.content.heading_ids import slug
from tests.javascript.node import evaluate

DERIVE = """async (headings) => {
  const { HeadingIds } = await import("/static/js/editor/page/heading_ids.js");
  return headings.map((textContent) => new HeadingIds([]).assign({ attrs: {}, textContent }).id);
}"""


def test_both_languages_derive_the_same_ids():
    headings = ["Two-phase commit?", "99.9 % of C++", "Erdős İstanbul", "合意", "abcde " * 20]
    assert evaluate(DERIVE, headings) == [slug(heading) for heading in headings]
