"""Records the survey of this site. It changes the site, so it runs after the backup."""

import json
from pathlib import Path

from tests.compatibility.upgraded_homework import survey

Path("expected.json").write_text(json.dumps(survey(), indent=1) + "\n")
