"""The content security policy refuses any style sheet that Plotly adds to a page."""

import re
from importlib.resources import files

from academy.runtime.paths import ROOT


def test_the_loader_knows_the_id_of_the_map_librarys_sheet():
    bundle = (files("plotly") / "package_data/plotly.min.js").read_text()
    [sheet] = re.findall(r'getElementById\(("[0-9a-f]{64}")\)', bundle)
    assert f"MAP_SHEET = {sheet}" in (ROOT / "static/player/plotly.js").read_text()
