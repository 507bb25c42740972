"""A command that meets a failure of PostgreSQL."""

import json
import uuid

from django.db import OperationalError
from psycopg.errors import DiskFull

from academy.accounts.models import User
from labs import runs
from tests.sockets import open_socket


def test_a_command_whose_commit_got_no_answer_is_accepted_once(live_site, monkeypatch):
    alice, append = User.objects.create_user("alice"), runs.append
    run = runs.create(alice, "raft", "steady")

    def unanswered(*args, **named):
        monkeypatch.setattr(runs, "append", append)
        append(*args, **named)
        raise OperationalError("server closed the connection unexpectedly")

    monkeypatch.setattr(runs, "append", unanswered)
    command = {"kind": "command", "id": str(uuid.uuid4()), "revision": 0, "at_us": 1}
    with open_socket(live_site, alice, run.pk) as socket:
        socket.send('{"kind": "hello"}')
        socket.send(json.dumps(command | {"action": "crash", "args": {"node": "n1"}}))
        while json.loads(socket.recv(timeout=15))["kind"] != "accepted":
            pass
    assert runs.append is append
    assert run.commands.count() == 1


def test_a_command_on_a_full_disk_is_refused_with_the_reason(live_site, monkeypatch):
    alice = User.objects.create_user("alice")
    run = runs.create(alice, "raft", "steady")

    def fail(*args, **named):
        raise OperationalError from DiskFull()

    monkeypatch.setattr(runs, "append", fail)
    command = {"kind": "command", "id": str(uuid.uuid4()), "revision": 0, "at_us": 1}
    with open_socket(live_site, alice, run.pk) as socket:
        socket.send('{"kind": "hello"}')
        socket.send(json.dumps(command | {"action": "crash", "args": {"node": "n1"}}))
        while (reply := json.loads(socket.recv(timeout=15))).get("id") != command["id"]:
            pass
    assert "disk is full" in reply["text"]
