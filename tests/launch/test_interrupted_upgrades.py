"""Real upgrades of a clone, with a failing download, a failing migration and `kill -9`."""

import os
import shlex
import subprocess
from contextlib import closing
from pathlib import Path

import psycopg
import pytest
import requests

from academy.operations.install import proxy_check
from academy.operations.install.layout import Layout
from academy.operations.install.options import load_choices
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.ports import free_port
from academy.operations.testing.debian_packages import find_program
from tests.launch.school_checkout import PYTHON, School, git, read_until, stop, write_wheel

pytestmark = pytest.mark.full
MANAGE = (PYTHON, "manage.py")
OWN_LAB = "/labs/own-raft/"
BEFORE_RELEASES = "962930ef77cbac08e2fb233faaab713cfe2c4678"  # its service runs from the checkout
UP, TRIAL = "Ctrl-C stops everything", "Ctrl-C stops it"
PUPILS = "SELECT username FROM accounts_user WHERE username LIKE 'pupil-%' ORDER BY 1"
LATER = "SELECT name FROM django_migrations WHERE name = '9999_later'"


def add_pupil(school, manage, name):
    school.run(*manage, "shell", "-c", f"User.objects.create_user('pupil-{name}')")


def read_state(data):
    """The pupils, and whether the database has the later version's migration."""
    with psycopg.connect(data.running()["DATABASE_URL"]) as database:
        pupils = [name.removeprefix("pupil-") for (name,) in database.execute(PUPILS)]
        return pupils, bool(database.execute(LATER).fetchall())


def kill_in_migration(school, eventually, *command):
    school.orders.write_text("hang")
    process = school.start(*command)
    read_until(process, "Upgrading the database")
    eventually("the migration", lambda: school.orders.read_text() == "hanging", 300)
    process.kill()
    process.wait()
    school.orders.write_text("")


def test_under_up_one_command_brings_the_old_site_back(data, eventually):
    with School(data.path) as school:
        site, port = DataDirectory(school.root / ".local"), str(free_port())
        up, first = (*MANAGE, "up", "--port", port), git(school.root, "rev-parse", "HEAD")

        def check_serving(process, pupils, is_later=False):
            said = read_until(process, UP)
            assert requests.get(f"http://127.0.0.1:{port}{OWN_LAB}", timeout=60).ok
            assert read_state(site) == (pupils, is_later) and "Fetching" not in said
            assert (git(school.root, "rev-parse", "HEAD") != first) == is_later
            return said

        def roll_back(report):
            advice = shlex.split(report.partition("python3 manage.py rollback")[2].splitlines()[0])
            back = school.start(*MANAGE, "rollback", "--yes", *advice)
            said = check_serving(back, ["ann"])
            stop(back)
            git(school.root, "checkout", "school")
            return said

        read_until(running := school.start(*up), UP)
        add_pupil(school, MANAGE, "ann")
        stop(running)
        school.publish_later_version()
        git(school.root, "pull")
        assert "no work is lost" in roll_back(school.run(*up, code=1))

        write_wheel(school.wheels, "later_library")
        school.orders.write_text("fail")
        report = read_until(running := school.start(*up), "maintenance page on port")
        stop(running)
        assert "a bad row" in report and "no work is lost" in roll_back(report)

        kill_in_migration(school, eventually, *up)
        assert "no work is lost" in roll_back(report)

        check_serving(running := school.start(*up), ["ann"], is_later=True)
        add_pupil(school, MANAGE, "ben")
        assert "Stop it first" in school.run(*MANAGE, "rollback", "--yes", code=1)
        stop(running)
        (school.wheels / "later_library-1.0-py3-none-any.whl").unlink()
        assert "including new accounts: 1." in roll_back(report)

        git(school.root, "checkout", first)
        backups = set(site.backups.iterdir())
        school.run(*MANAGE, "remove", "--yes")
        (last,) = set(site.backups.iterdir()) - backups
        assert last.name.startswith("backup-") and not (site.path / "postgresql").exists()


class Service:
    def __init__(self, school):
        self.school, self.prefix = school, school.folder / "trial"
        folders = [Path(find_program("caddy", "caddy")).parent]
        folders += school.root.glob(".venv/servers/*/bin")  # or the trial would fetch its own
        school.variables["PATH"] += "".join(f"{os.pathsep}{folder}" for folder in folders)
        self.install = (*MANAGE, "install", "--yes", "--prefix", str(self.prefix))
        self.control = str(self.prefix / "usr/local/bin/academyctl")
        options = ("--domain", "academy.example.org", "--https-port", str(free_port()))
        read_until(process := school.start(*self.install, *options), TRIAL)
        self.first, self.layout = process, Layout(load_choices(self.prefix), self.prefix)
        add_pupil(school, [self.control], "ann")

    def start(self, *command):
        return read_until(self.school.start(*command), TRIAL)

    def read_state(self):
        with closing(proxy_check.connect(self.layout)) as connection:
            connection.request("GET", OWN_LAB)
            assert connection.getresponse().status == 200
        return read_state(DataDirectory(Path(self.layout.choices.data)))


@pytest.mark.needs("caddy")
def test_a_service_goes_on_or_comes_back_with_one_command(data, eventually):
    with School(data.path) as school:
        service = Service(school)
        upgrade, first = (*service.install, "--upgrade"), service.layout.current.resolve()
        school.publish_later_version()
        assert "pip could not install" in school.run(*upgrade, code=1)
        assert service.first.poll() is None and service.read_state() == (["ann"], False)

        write_wheel(school.wheels, "later_library")
        (broken := school.root / "labs/catalog/broken/__init__.py").parent.mkdir()
        broken.write_text("import labs.parts.retired")
        assert "broken/__init__.py, line 1" in school.run(*upgrade, code=1)
        assert service.first.poll() is None
        broken.unlink()
        broken.parent.rmdir()

        school.orders.write_text("fail")
        assert "9999_later: ValueError: a bad row" in service.start(*upgrade)
        assert service.read_state() == (["ann"], False)

        kill_in_migration(school, eventually, *upgrade)
        assert "no work is lost" in service.start(service.control, "rollback", "--yes")
        assert service.read_state() == (["ann"], False)
        assert service.layout.current.resolve() == first

        service.start(*upgrade)
        add_pupil(school, [service.control], "ben")
        assert "including new accounts: 1." in school.run(service.control, "rollback", code=1)
        assert service.read_state() == (["ann", "ben"], True)
        service.start(service.control, "rollback", "--yes")
        assert service.read_state() == (["ann"], False)
        assert service.layout.current.resolve() == first


@pytest.mark.needs("caddy")
def test_a_service_that_runs_from_its_checkout_reaches_this_version(data):
    with School(data.path, first=BEFORE_RELEASES) as school:
        packages = school.root / ".venv/lib/python3.15/site-packages"
        pip = [PYTHON, "-m", "pip", "install", "--no-deps", "--target", packages, "django-csp==4.0"]
        subprocess.run(pip, check=True)
        service = Service(school)
        stop(service.first)
        school.publish_working_tree()
        service.start(*service.install, "--upgrade")
        assert service.read_state() == (["ann"], False)
        assert (service.layout.current / "academy/operations/install/releases.py").exists()
