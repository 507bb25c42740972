"""Runs commands on a restored site, and asks it questions."""

import json
import os
import subprocess
import sys

TEST_CLIENT = "from django.test.utils import setup_test_environment; setup_test_environment()"


def site_on(database_url, folder, **variables):
    """Runs `manage.py` of a checkout on this database; gives what it printed."""
    (folder / "local").mkdir()
    own = {"DATABASE_URL": database_url, "ACADEMY_LOCAL": str(folder / "local"), **variables}

    def run(checkout, *arguments):
        command = [sys.executable, checkout / "manage.py", *arguments]
        environment = {**os.environ, **own, "ACADEMY_PYTHON": "system", "LOG_LEVEL": "ERROR"}
        done = subprocess.run(command, env=environment, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run


def ask(site, checkout, module="upgraded_site", **questions):
    """The answers of functions in a module of this folder."""
    asked = ", ".join(f"{name}={call}" for name, call in questions.items())
    script = f"{TEST_CLIENT}\nfrom tests.compatibility.{module} import *\nreport({asked})"
    return json.loads(site(checkout, "shell", "-v0", "-c", script).partition("REPORT")[2])
