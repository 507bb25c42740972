"""Plays a challenge in every lab and exports the run, with what `python -m labs.catalog` says of it.

It works at the commits 6c0907c and 7ac5106, and writes `runs/LAB.json` and `runs/expected.json`.
"""

import json
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

from django.conf import settings
from django.test import Client

from academy.accounts.models import User
from labs import catalog, runs

settings.ALLOWED_HOSTS = ["*"]
folder = Path("runs")
folder.mkdir(exist_ok=True)
nora = User.objects.create_user("nora")
client = Client()
client.force_login(nora)
expected = {}

for slug in catalog.slugs():
    lab = catalog.find(slug)
    challenge = next(iter(lab.challenges), None)
    scenario = lab.scenario(challenge.scenario if challenge else None)
    run = runs.create(nora, slug, scenario.name, challenge.parameters if challenge else {}, 9001)
    server = next(id for id, node in lab.setup(run.parameters).nodes.items() if node.kind == "server")
    script = challenge.solution if challenge else [(2_000_000, "crash", {"node": server})]
    last_us = max((line[0] for line in scenario.script), default=0)
    script = [line for line in script if line[0] >= last_us]
    for at_us, action, args in script:
        command = {"at_us": at_us, "action": action, "args": args, "branch": False}
        runs.append(nora, run.pk, client_id=uuid.uuid4(), revision=run.revision, **command)
        run.refresh_from_db()
    (folder / f"{slug}.json").write_bytes(client.get(f"/runs/{run.pk}/export/").content)

    with tempfile.NamedTemporaryFile("w") as file:
        json.dump([{"at": f"{at / 1e6}s" if at else "0s", "action": action, "args": args} for at, action, args in script], file)
        file.flush()
        command = [sys.executable, "-m", "labs.catalog", slug, "--scenario", scenario.name, "--seed", "9001"]
        command += [f"--param={name}={json.dumps(value)}" for name, value in run.parameters.items()]
        command += ["--script", file.name, "--until", "6s"]
        digest = subprocess.check_output([*command, "--digest"], text=True).strip()
        lines = subprocess.check_output(command, text=True).splitlines()
    verdicts = [line for line in lines if line.startswith(("holds ", "VIOLATED ", "unknown "))]
    expected[slug] = {"digest": digest, "verdicts": verdicts}

(folder / "expected.json").write_text(json.dumps(expected, indent=1, ensure_ascii=False) + "\n")
nora.delete()
