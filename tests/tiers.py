"""How often a test repeats itself with other seeds, examples or rounds."""

import os


def repeats(usually, in_soak):
    """`manage.py test --soak` gives the larger number."""
    return in_soak if os.environ.get("ACADEMY_TEST_TIERS", "").endswith("soak") else usually
