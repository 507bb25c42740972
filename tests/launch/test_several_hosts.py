"""The site on six hosts, set up as docs/operating/deployment.md says. Two of them lose power."""

import http.client
import os
import secrets
import ssl
import sys
import tempfile
from contextlib import ExitStack, closing, contextmanager, suppress
from functools import partial
from pathlib import Path

import psycopg
import pytest
from django.conf import settings
from django.contrib.auth.models import Group
from django.db import connection

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook import cell_values
from academy.operations.launch import readiness, site_programs
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import executables
from academy.operations.testing.debian_packages import find_program
from academy.quizzes.models import Attempt, Outage, QuizSchedule, ResponseEvent, State
from academy.quizzes.schedules import policy
from academy.runtime.paths import ROOT, command_line
from labs.queries import fetch_rows
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.launch.closed_network import SUBNET, Network
from tests.races.rounds import LESSON, Course
from tests.races.served_site import Student, holding, status

pytestmark = [
    pytest.mark.full,
    pytest.mark.needs("root", "iproute2", "nginx"),
    pytest.mark.django_db(transaction=True),
]
WEBS, WORKERS = ("web1", "web2"), ("worker1", "worker2")
START_S, FREE_S, RESEND_S = 300, 60, 5
BLOCKED = "SELECT host(client_addr) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"


def start_servers(network, folder, password, eventually):
    """With their defaults, apart from what opens them to the other hosts."""
    account, address = server_account(), network.addresses["data"]
    os.chown(folder, account.uid, account.gid)
    fetcher = executables.Fetcher.of(DataDirectory(), account, network.children)
    programs = (executables.postgresqls() or [fetcher.postgresql()])[0].bin
    data = folder / "postgresql"
    as_server = ["setpriv", f"--reuid={account.uid}", f"--regid={account.gid}", "--clear-groups"]
    plain = {"PATH": os.environ["PATH"], "LANG": "C.UTF-8"}
    initdb = [programs / "initdb", "--no-sync", "--username", "postgres", data]
    network.run("data", [*as_server, *initdb], plain)
    with (data / "pg_hba.conf").open("a") as rules:
        rules.write(f"host all academy,academy_jail {SUBNET} scram-sha-256\n")
    postgres = [programs / "postgres", "-D", data, "-k", folder, f"--listen_addresses={address}"]
    network.start("data", "postgresql", [*as_server, *postgres], plain)
    redis = (executables.redis_servers() or [fetcher.valkey()])[0]
    options = ["--bind", address, "--requirepass", password, "--dir", folder]
    network.start("data", "redis", [redis, *options], plain)
    ping = f"host={folder} user=postgres".encode()
    eventually("PostgreSQL", lambda: psycopg.pq.PGconn.ping(ping) == psycopg.pq.Ping.OK, START_S)
    roles = [
        programs / "psql",
        "-h",
        folder,
        "-U",
        "postgres",
        "-f",
        "deploy/postgresql/1-roles.sql",
    ]
    network.run("data", roles, plain | {"POSTGRES_PASSWORD": password})


def start_site(network, folder, password, eventually):
    data, proxy = network.addresses["data"], network.addresses["proxy"]
    shared = {
        "PATH": os.environ["PATH"],
        "SECRET_KEY": settings.SECRET_KEY,
        "DATABASE_URL": f"postgresql://academy:{password}@{data}:5432/academy",
        "REDIS_URL": f"redis://:{password}@{data}:6379",
        "SITE_URL": f"https://{proxy}",
        "TRUSTED_PROXY_COUNT": "1",
        "FORWARDED_ALLOW_IPS": proxy,
        "BACKUP_KEEP": "0",
        "STATIC_ROOT": str(settings.STATIC_ROOT),  # which the test run has collected
    }
    own = {
        host: shared | {"ACADEMY_LOCAL": str(folder / host)} for host in (*WEBS, *WORKERS, "data")
    }
    network.run("web1", command_line("prepare", "--quick", "--without-static"), own["web1"])
    for host in WEBS:
        web = [sys.executable, "-m", "uvicorn", site_programs.SITE, *site_programs.WEB]
        network.start(host, "web", [*web, "--host", network.addresses[host]], own[host])
    celery = [sys.executable, "-m", "celery", "--app", "academy"]
    for host in WORKERS:
        worker = ["worker", "--hostname", f"all@{host}", "--queues", "acts,live,default,grading"]
        options = ["--concurrency", "2", "--without-gossip", "--without-mingle"]
        network.start(host, "worker", [*celery, *worker, *options], own[host])
    network.start("data", "beat", [*celery, "beat", "--schedule", folder / "beat"], own["data"])
    with network.visit("proxy"):
        for address in map(network.addresses.get, WEBS):
            eventually(address, partial(is_ready, address), START_S)


def is_ready(address):
    return not readiness.readyz(address, 8000, {"ALLOWED_HOSTS": "localhost"})


def start_proxy(network, folder, eventually):
    """The shipped configuration, with other servers, paths and a certificate of its own."""
    request = f"req -x509 -newkey rsa:2048 -nodes -subj /CN=academy -keyout {folder}/privkey.pem"
    name = f"subjectAltName=IP:{network.addresses['proxy']}"
    command = ["openssl", *request.split(), "-addext", name, "-out", folder / "fullchain.pem"]
    network.run("proxy", command, os.environ)
    text = (ROOT / "deploy" / "nginx.conf").read_text()
    for port, host in enumerate(WEBS, start=8001):
        text = text.replace(f"127.0.0.1:{port}", f"{network.addresses[host]}:8000")
    text = text.replace("/etc/ssl/academy", str(folder)).replace(
        "/var/log/nginx", str(network.logs)
    )
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    text += "".join(f"{kind}_temp_path {kind};\n" for kind in kinds)
    file = folder / "nginx.conf"
    file.write_text(f"daemon off; master_process off; pid pid; events {{}} http {{\n{text}}}")
    nginx = [find_program("nginx", "nginx"), "-e", "stderr", "-p", folder, "-c", file]
    network.start("proxy", "nginx", nginx, {})
    eventually("nginx", (folder / "pid").exists)


def reconnect(**changes):
    connection.close()
    connection.close_pool()
    connection.settings_dict.update(changes)


@pytest.fixture
def network(children, tmp_path, eventually):
    """This process uses the site's database meanwhile, through its Unix socket."""
    with ExitStack() as cleanup:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="academy-hosts-")))
        network = Network(("data", "proxy", *WEBS, *WORKERS), children, tmp_path, cleanup)
        password = secrets.token_hex(16)
        start_servers(network, folder, password, eventually)
        start_site(network, folder, password, eventually)
        start_proxy(network, folder, eventually)
        network.tls = ssl.create_default_context(cafile=folder / "fullchain.pem")
        cleanup.callback(reconnect, **connection.settings_dict)
        reconnect(HOST=str(folder), PORT=5432, NAME="academy", USER="academy")
        yield network


class Visitor(Student):
    def __init__(self, network, attempt, user=None):
        super().__init__(f"https://{network.addresses['proxy']}", attempt, user)
        self.network = network

    def connect(self):
        line = http.client.HTTPSConnection(self.host, timeout=FREE_S, context=self.network.tls)
        with self.network.visit("proxy"):
            line.connect()
        return line


def resend_until_reply(send):
    """As a page does, because nginx may use a connection to a host that is gone."""
    for _ in range(FREE_S // RESEND_S):
        line = send()
        line.sock.settimeout(RESEND_S)
        with suppress(TimeoutError), closing(line):
            return line.getresponse().status
    raise AssertionError("The site does not reply.")


@contextmanager
def holding_marks():
    other = connection.copy()
    with closing(other), other.cursor() as cursor:
        cursor.execute("BEGIN; LOCK TABLE quizzes_gradeevent IN SHARE MODE")
        yield
        cursor.execute("ROLLBACK")


def is_locked(attempt):
    query = "SELECT 1 FROM quizzes_attempt WHERE id = %s FOR UPDATE SKIP LOCKED"
    return not fetch_rows(query, given=[attempt.pk])


def set_quiz():
    revisions.take_file(LESSON)
    instructor = User.objects.create_user("ines", is_staff=True)
    instructor.groups.add(Group.objects.get(name="Instructors"))
    schedule = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(lesson__number="9.1"),
        school_class=members.open_class(instructor, SchoolClass(name="Systems")),
        shuffle=False,
        time_limit_s=1800,
    )
    return Course(
        schedule=schedule, column=cell_values.add_schedule(schedule), instructor=instructor
    )


def test_a_quiz_goes_on_when_a_web_host_and_a_worker_vanish(network, eventually):
    course = set_quiz()
    alice, bob, carol = (Visitor(network, one) for one in course.begun(course.enrol(3)))

    def find_blocked(hosts):
        addresses = {network.addresses[host] for host in hosts}
        return next((one for (one,) in fetch_rows(BLOCKED) if one in addresses), None)

    # The test's locks stop both in the middle of their work. They get them when they are dead.
    with holding_marks(), holding(alice.attempt):
        assert status(bob.hand_in()) == 302
        worker = eventually("a worker that marks", lambda: find_blocked(WORKERS), START_S)
        lost = alice.save()
        web = eventually("a host that saves", lambda: find_blocked(WEBS))
        network.cut_power(web)
        network.cut_power(worker)
        cut_at = policy.now()
    eventually("the dead host's lock", lambda: is_locked(alice.attempt))

    waiting = [alice.save() for _ in range(3)]
    waiting += [alice.send("GET", f"/attempts/{alice.attempt.pk}/") for _ in range(3)]
    eventually("her saves", lambda: find_blocked(set(WEBS) - {network.find_host(web)}))
    assert resend_until_reply(carol.save) == 200
    assert resend_until_reply(lambda: carol.send("GET", f"/attempts/{carol.attempt.pk}/")) == 200
    assert is_locked(alice.attempt) and is_locked(bob.attempt)

    assert resend_until_reply(alice.save) == 200
    marked = Attempt.objects.filter(pk=bob.attempt.pk, state=State.GRADED)
    eventually("the other worker's marks", marked.exists, FREE_S)
    assert (policy.now() - cut_at).total_seconds() < FREE_S
    assert ResponseEvent.objects.filter(item__attempt=alice.attempt).get().answer == "b"
    for line in (lost, *waiting):
        line.close()

    outage = eventually(
        "the outage", Outage.objects.filter(start__lte=cut_at, end__gt=cut_at).first
    )
    assert outage.is_partial
    fields = {"seen_at": policy.now().isoformat(), "done": 0}
    fields |= {"outage-to_return": 0, "outage-reason": "Power cut"}
    path = f"/classes/{course.school_class.pk}/quizzes/{course.schedule.pk}/late/give-back/"
    assert status(Visitor(network, None, course.instructor).send("POST", path, fields)) == 302
    gain = Attempt.objects.get(pk=alice.attempt.pk).deadline_at - alice.attempt.deadline_at
    assert gain >= outage.end - cut_at
