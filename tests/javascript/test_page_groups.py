"""The page editor keeps a lesson's groups when pages are deleted or merged."""

from tests.javascript.node import evaluate

KEEP = """async (cases) => {
  const { keepGroups } = await import("/static/js/editor/page/manuscript.js");
  const list = (ids) => [...ids].map((id) => [id, id]);
  const groups = [["a", "One"], ["c", "Two"]];
  return cases.map((ids) => keepGroups(groups, list("abcd"), list(ids)).flat().join(" "));
}"""


def test_a_group_passes_to_its_next_page_and_goes_with_its_last():
    expected = {"abxcd": "a One c Two", "bd": "b One d Two", "cd": "c Two", "": ""}
    assert evaluate(KEEP, list(expected)) == list(expected.values())
