"""The figures of all simulated labs, and those of them that CI draws."""

import pytest

from labs import catalog
from tests.tiers import covering, covering_labs

FIGURES = [
    pytest.param(slug, figure, id=f"{slug}-{figure['name']}")
    for slug in catalog.slugs()
    for figure in catalog.find(slug).info()["figures"]
]
FOR_EACH_PICTURE = covering_labs(FIGURES, lambda slug, figure: {figure["picture"]})
FOR_EACH_CONTROL = covering(FIGURES, lambda slug, figure: {c["kind"] for c in figure["controls"]})
