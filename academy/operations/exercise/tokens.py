"""The sites that the user has submitted to, each with its token, in a file only they can read.

A token is never an argument, because other users of a machine can see those.
"""

import getpass
import json
import os
import re
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from platformdirs import user_config_path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain

TOKEN = re.compile(r"academy_[\w-]{20,100}", re.ASCII)


def locate_file() -> Path:
    return user_config_path("academy", appauthor=False) / "tokens.json"


def load() -> dict[str, str]:
    """By the address of the site, the last used one last. A damaged file counts as empty."""
    with suppress(OSError, ValueError, AttributeError):
        found = json.loads(locate_file().read_bytes())
        return {site: str(token) for site, token in found.items()}
    return {}


def find(site: str) -> str:
    """From the environment, else from the file, else from the user."""
    token = (os.environ.get("ACADEMY_TOKEN") or load().get(site) or ask(site)).strip()
    if not TOKEN.fullmatch(token):
        page = locate_page(site)
        raise LaunchError(f"You need a token, which begins with academy_. Create one at {page}")
    return token


def locate_page(site: str) -> str:
    return f"{site}/accounts/tokens/"


def ask(site: str) -> str:
    if not sys.stdin.isatty():
        return sys.stdin.readline()
    complain(f"Create a token at {locate_page(site)} and paste it here. It will not be shown.")
    with suppress(EOFError):
        return getpass.getpass("Token: ")
    return ""


def remember(site: str, token: str) -> None:
    """An empty token forgets the old one. One from the environment is never written down."""
    if os.environ.get("ACADEMY_TOKEN"):
        return
    known, path = load(), locate_file()
    is_new = known.pop(site, "") != token
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir=path.parent, delete=False) as file:  # mode 600
            json.dump(known | {site: token}, file, indent=1)
        Path(file.name).replace(path)
    except OSError as error:
        complain(f"{path} could not be written: {error.strerror}.")
        return
    if is_new and token:
        complain(f"The token is stored in {path}.")
