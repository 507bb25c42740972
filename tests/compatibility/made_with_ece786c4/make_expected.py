"""Writes `expected.json`. It changes the site, so it runs after the backup."""

import json
from pathlib import Path

from tests.compatibility.upgraded_plan import survey

Path("expected.json").write_text(json.dumps(survey(), indent=1, ensure_ascii=False) + "\n")
