"""Every way to write where Redis is reaches the same database, by redis-py and by Celery."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
import redis
from kombu import Connection
from kombu.exceptions import OperationalError

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.launch.processes import Program, Supervisor
from academy.operations.launch.servers.external import check_redis
from academy.operations.launch.servers.private_redis import PrivateRedis
from academy.runtime.redis_addresses import for_celery, in_database, read_tls_options, relax_checks
from tests.school_authority import issue_certificate


@pytest.mark.parametrize(
    ("url", "ours", "celerys"),
    [
        ("redis://h:6379", "redis://h:6379/1", "redis://h:6379/1"),
        ("redis://h:6379/", "redis://h:6379/1", "redis://h:6379/1"),
        ("redis://h:6379/3", "redis://h:6379/3", "redis://h:6379/3"),
        (
            "redis://u:p@h?db=4&socket_timeout=9",
            "redis://u:p@h?db=4&socket_timeout=9",
            "redis://u:p@h/4",
        ),
        ("rediss://:p@h", "rediss://:p@h/1", "rediss://:p@h/1"),
        ("rediss://h/0?ssl_cert_reqs=none", "rediss://h/0?ssl_cert_reqs=none", "rediss://h/0"),
        ("unix:///run/a%20b", "unix:///run/a%20b?db=1", "redis+socket:///run/a%20b?virtual_host=1"),
        (
            "unix://u:p@/run/r?db=5",
            "unix://u:p@/run/r?db=5",
            "redis+socket://u:p@/run/r?virtual_host=5",
        ),
    ],
)
def test_the_forms_of_an_address(url, ours, celerys):
    assert in_database(url, 1) == ours
    assert for_celery(ours) == celerys


@pytest.fixture
def server(data, children, eventually):
    """A Redis with an account, a port and a socket in a folder with a space."""
    with tempfile.TemporaryDirectory(prefix="a b-") as folder:
        path = Path(folder, "r.sock")
        configuration, log = Path(folder, "redis.conf"), Path(folder, "log")
        configuration.write_text(
            f'port 0\nunixsocket "{path}"\nsave ""\nuser ann on >p@ss ~* &* +@all\n'
        )
        command = [str(PrivateRedis(data, None, Supervisor(children)).executable())]
        command += [str(configuration)]
        children.start(
            Program(name="redis", command=command, environment={}, log=log, directory=Path(folder))
        )
        eventually("its socket", path.exists)
        yield str(path).replace(" ", "%20")


def test_celery_and_redis_py_meet_in_one_database(server):
    account = "username=ann&password=p@ss"
    for form in (
        "unix://{}",
        "unix://{}?db=3",
        "unix://ann:p%40ss@{}?db=4",
        "unix://{}?db=5&" + account,
    ):
        url = in_database(form.format(server), 1)
        with Connection(for_celery(url)) as broker, redis.Redis.from_url(url) as ours:
            broker.SimpleQueue("acts").put({"n": 1})
            assert ours.llen("acts") == 1, form


def test_a_server_with_the_schools_own_certificate_is_reached(data, children, eventually, tmp_path):
    issued, port, log = issue_certificate(tmp_path), free_port(), tmp_path / "log"
    command = [str(PrivateRedis(data, None, Supervisor(children)).executable()), "--port", "0"]
    command += ["--bind", "127.0.0.1", "--tls-port", str(port), "--tls-auth-clients", "no"]
    command += ["--tls-cert-file", str(issued.chain), "--tls-key-file", str(issued.key)]
    children.start(
        Program(name="redis", command=command, environment={}, log=log, directory=tmp_path)
    )
    eventually("its port", lambda: "Ready to accept" in log.read_text())

    def send_task(url):
        with Connection(for_celery(url), ssl=read_tls_options(url)) as broker:
            broker.ensure_connection(max_retries=0).SimpleQueue("acts").put({"n": 1})

    untrusted = f"rediss://localhost:{port}/0"
    with pytest.raises(LaunchError, match="CERTIFICATE_VERIFY_FAILED"):
        check_redis(untrusted)
    with pytest.raises(OperationalError, match="CERTIFICATE_VERIFY_FAILED"):
        send_task(untrusted)
    check_redis(trusted := f"{untrusted}?ssl_ca_certs={issued.root}")
    send_task(relax_checks(trusted))
    with redis.Redis.from_url(relax_checks(trusted)) as ours:
        assert ours.llen("acts") == 1


@pytest.mark.slow
@pytest.mark.parametrize("end", ["/0", "/3", "/", "?db=2"])
def test_settings_take_every_form(end):
    url = os.environ["REDIS_URL"] + end
    asked = (
        "from django.conf import settings as s; print(s.REDIS_BROKER_URL, s.REDIS_CHUNKS_URL, "
        "s.CELERY_BROKER_URL)"
    )
    environment = {
        **os.environ,
        "REDIS_URL": url,
        "REDIS_BROKER_URL": "",
        "REDIS_CHUNKS_URL": "",
        "REDIS_LAYER_URL": "nonsense",
    }
    said = subprocess.run(
        [sys.executable, "-c", asked], env=environment, capture_output=True, text=True, check=True
    ).stdout.split()
    for address in said:
        with redis.Redis.from_url(address) as client:
            assert client.ping()
