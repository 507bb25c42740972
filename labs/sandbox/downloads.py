"""Where the programs are kept that are downloaded on first use."""

import os
import sys
from pathlib import Path

from platformdirs import user_cache_path


def homes() -> list[Path]:
    """A package remembers the path at which it was installed, and a jail has no links, so the paths
    are resolved and are not shared with the site's own servers.
    """
    data = os.environ.get("ACADEMY_LOCAL")
    own = Path(data) / "programs" if data else user_cache_path("academy") / "programs"
    return [(Path(sys.prefix) / "programs").resolve(), own.resolve()]


def writable_home() -> Path:
    shared, own = homes()
    return shared if os.access(shared if shared.exists() else sys.prefix, os.W_OK) else own
