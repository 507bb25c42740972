"""Records the picture on each real lab's card from the recording of its first figure:

python3 manage.py test -- tests/browser/record_real_pictures.py -n0 -k SLUG
"""

import pytest

from labs.real import registry
from tests.browser.real_labs import open_recording
from tests.lab_page import scrub
from tests.player.record_pictures import RECORD, shorten


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("slug", registry.labs())
def test_record(page, served, slug):
    length_s = open_recording(page, served, slug, registry.labs()[slug].figures[0].name)
    scrub(page, round(0.6 * length_s, 2))
    svg = shorten(page.evaluate(RECORD))
    (registry.labs()[slug].folder / "card.svg").write_text(svg, encoding="utf-8")
