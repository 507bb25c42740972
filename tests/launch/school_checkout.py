"""A school's clone with a lab and a package of its own, and an upstream that moves on."""

import os
import shutil
import subprocess
import sys
import threading
import zipfile
from contextlib import ExitStack
from functools import partial
from hashlib import sha256
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from django.db.migrations.loader import MigrationLoader

from academy.operations.launch.environments import PACKAGES
from academy.runtime.paths import ROOT
from tests.launch.running_site import SERVERS

PYTHON = str(Path(sys.executable).resolve())
LAB = """import dataclasses
import school_tools
from labs.catalog.raft.lab import LAB
LAB = dataclasses.replace(LAB, slug="own-raft")
"""
# Every change of code would import it again, which takes longer than all the rest.
WITHOUT_COURSE = "Command.import_course = lambda *_: None\n"
MIGRATION = """import pathlib, signal
import later_library
from django.db import migrations

def behave(apps, editor):
    order = pathlib.Path({orders!r}).read_text()
    if order == "fail":
        raise ValueError("a bad row")
    if order == "hang":
        pathlib.Path({orders!r}).write_text("hanging")
        signal.pause()

class Migration(migrations.Migration):
    dependencies = {dependencies!r}
    operations = [
        migrations.RunSQL("ALTER TABLE academy_preparation ADD COLUMN later integer"),
        migrations.RunPython(behave),
    ]
"""


def git(folder, *words):
    command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words]
    return subprocess.check_output(command, cwd=folder, text=True, stderr=subprocess.PIPE).strip()


def write_wheel(folder, name, version="1.0"):
    folder.mkdir(exist_ok=True)
    path, info = folder / f"{name}-{version}-py3-none-any.whl", f"{name}-{version}.dist-info"
    files = {
        f"{name}.py": f"def main(): print({version!r})",
        f"{info}/METADATA": f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        f"{info}/entry_points.txt": f"[console_scripts]\n{name} = {name}:main\n",
    }
    files[f"{info}/RECORD"] = "".join(f"{member},,\n" for member in (*files, f"{info}/RECORD"))
    with zipfile.ZipFile(path, "w") as wheel:
        for member, text in files.items():
            wheel.writestr(member, text)
    return path


def use_only(wheels):
    """The variables with which pip looks nowhere else."""
    others = ("PIP_", "ACADEMY_", "PYTHON", "DJANGO_", *SERVERS)
    kept = {name: value for name, value in os.environ.items() if not name.startswith(others)}
    own = {"PIP_CONFIG_FILE": os.devnull, "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(wheels)}
    return kept | own | {"PIP_NO_CACHE_DIR": "1"}


class School(ExitStack):
    """`first` is the commit to begin with, and by default the working tree."""

    def __init__(self, folder, first=None):
        super().__init__()
        self.folder, self.wheels, self.orders = folder, folder / "wheels", folder / "orders"
        self.upstream, self.root = folder / "upstream", folder / "academy"
        self.wheels.mkdir(parents=True)
        self.orders.touch()
        self.orders.chmod(0o666)
        git(folder, "clone", "--shared", "--no-checkout", ROOT, self.upstream)
        git(self.upstream, "checkout", "-B", "school", first or "HEAD")
        if not first:
            self.publish_working_tree()
        git(folder, "clone", self.upstream, self.root)
        handler = partial(SimpleHTTPRequestHandler, directory=self.wheels)
        index = self.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=index.serve_forever).start()
        self.callback(index.shutdown)
        self.variables = use_only(f"http://127.0.0.1:{index.server_port}/")
        self.add_own_things()

    def add_own_things(self):
        """The tests' packages and servers are copied, which saves their download."""
        venv = self.root / ".venv"
        large = shutil.ignore_patterns("playwright", "selenium", "mypy", "mypyc", "python_flint*")
        shutil.copytree(Path(sys.prefix, PACKAGES), venv / PACKAGES, ignore=large)
        subprocess.run([PYTHON, "-m", "venv", "--without-pip", venv], check=True)
        stamp = sha256((self.root / "requirements.txt").read_bytes()).hexdigest()
        (venv / "installed-site").write_text(stamp)
        for fetched in Path(sys.prefix).glob("servers/*/"):
            shutil.copytree(fetched, venv / "servers" / fetched.name, symlinks=True)
        wheel = write_wheel(self.folder, "school_tools")
        pip = [venv / "bin/python", "-m", "pip", "install", "--quiet", wheel]
        subprocess.run(pip, env=self.variables, check=True)
        wheel.unlink()
        (self.root / "labs/catalog/own_raft").mkdir()
        (self.root / "labs/catalog/own_raft/__init__.py").write_text(LAB)

    def publish_working_tree(self):
        git(self.upstream, f"--work-tree={ROOT}", "add", "--all")
        git(self.upstream, "checkout", "--force", "--", ".")
        with (self.upstream / "academy/management/commands/prepare.py").open("a") as command:
            command.write(WITHOUT_COURSE)
        git(self.upstream, "commit", "--all", "--message=This version")

    def publish_later_version(self):
        """It needs a library that the index lacks so far, and its migration follows `orders`."""
        leaves = MigrationLoader(None).graph.leaf_nodes()
        migration = MIGRATION.format(orders=str(self.orders), dependencies=leaves)
        (self.upstream / "academy/migrations/9999_later.py").write_text(migration)
        with (self.upstream / "requirements.txt").open("a") as requirements:
            requirements.write("later_library==1.0\n")
        git(self.upstream, "add", "--all")
        git(self.upstream, "commit", "--message=A later version")

    def start(self, *command):
        """Ends the process, if it still runs, together with the school."""
        process = subprocess.Popen(
            command,
            cwd=self.root,
            env=self.variables,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.callback(stop, process)
        return process

    def run(self, *command, code=0):
        process = self.start(*command)
        said = process.stdout.read()
        print(said)
        assert process.wait() == code, said
        return said


def read_until(process, words):
    said = ""
    while words not in said:
        line = process.stdout.readline()
        print(line, end="")
        assert line, said
        said += line
    return said


def stop(process):
    if not process.stdout.closed:
        process.terminate()
        print(process.communicate(timeout=400)[0])
