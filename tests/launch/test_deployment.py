"""Dockerfile, compose.yaml, deploy/ and .env.example against the code they start, as far as that
goes without an engine.
"""

import io
import json
import os
import re
import runpy
import shlex
import stat
import subprocess
import sys
from importlib.util import find_spec

import pytest
import yaml
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command, get_commands

from academy.monitoring import prometheus, snapshots
from academy.operations.bench.nginx import SHIPPED, build_configuration
from academy.operations.launch import site_programs
from academy.runtime.paths import OWN_FOLDERS, ROOT
from academy.site import health
from academy.web.priorities import ANSWER, REPLY_S_MAX
from labs.live import worker_loop

COMPOSE = yaml.safe_load((ROOT / "compose.yaml").read_text())
SITE = [name for name, service in COMPOSE["services"].items() if service.get("image") == "academy"]
EXAMPLE = re.compile(r"^#?([A-Z_]+)=", re.MULTILINE)
VARIABLE = re.compile(r"""(?:env(?:\.\w+)?|local)\(\s*"([A-Z_]+)\"""")
DOCKERFILE = (ROOT / "Dockerfile").read_text()
DOCKER_COMMAND = json.loads(re.search(r"^CMD (\[.*\])$", DOCKERFILE, re.MULTILINE)[1])


def manifests(*kinds):
    files = sorted((ROOT / "deploy" / "kubernetes").glob("*.yaml"))
    found = (one for file in files for one in yaml.safe_load_all(file.read_text()))
    return {one["metadata"]["name"]: one["spec"] for one in found if one["kind"] in kinds}


def pod_commands():
    for name, spec in manifests("Deployment", "Job").items():
        pod = spec["template"]["spec"]
        for container in pod.get("containers") or pod.get("initContainers", ()):
            if "command" in container:
                yield name, container["command"] + container.get("args", [])


def commands():
    yield from pod_commands()
    for name in SITE:
        service = COMPOSE["services"][name]
        yield f"{name} runs", service.get("command", DOCKER_COMMAND)
        if "healthcheck" in service:
            yield f"{name} is well", service["healthcheck"]["test"][1:]
    yield "the image runs", DOCKER_COMMAND
    for line in re.findall(r"python (manage\.py [^\\\n]*)", DOCKERFILE):
        yield "the image is made", shlex.split(f"python {line}")


def known(command):
    """Whether the program, and what it is asked to start, exist here."""
    match command:
        case ["python", "manage.py", name, *_]:
            return name in get_commands()
        case ["python", "-m", "academy.operations.launch.readiness", name]:
            return name in ("web", *site_programs.WORKERS)
        case ["uvicorn", "academy.asgi:application", *_]:
            return find_spec("uvicorn") is not None
        case ["celery", "--app", "academy", "worker" | "beat", *_]:
            return find_spec("celery") is not None
    return False


@pytest.mark.parametrize(("what", "command"), list(commands()))
def test_every_command_exists(what, command):
    assert known(command), command


@pytest.mark.parametrize(
    "command", [c for _, c in commands() if c[0] in ("uvicorn", "celery")], ids=" ".join
)
def test_every_option_of_the_servers_is_one_they_have(command):
    from celery.bin.celery import celery
    from uvicorn.main import main as uvicorn

    if command[0] == "uvicorn":
        uvicorn.make_context("uvicorn", command[1:])
        return
    name = command[3]
    options = {
        option
        for parameter in celery.commands[name].params
        for option in parameter.opts + parameter.secondary_opts
    }
    used = {part.partition("=")[0] for part in command[4:] if part.startswith("--")}
    assert used <= options


def test_every_queue_that_tasks_are_sent_to_has_a_worker():
    served = set()
    for name in SITE:
        command = COMPOSE["services"][name].get("command", [])
        if "--queues" in command:
            served |= set(command[command.index("--queues") + 1].split(","))
    routed = {route["queue"] for route in settings.CELERY_TASK_ROUTES.values()} | {
        settings.CELERY_TASK_DEFAULT_QUEUE,
        *worker_loop.QUEUES,
    }
    assert routed <= served
    with_up = ",".join(queues for queues, _, _ in site_programs.WORKERS.values())
    assert served == set(with_up.split(","))


def test_the_site_runs_without_rights_and_its_secrets_have_no_default():
    assert re.search(r"^USER academy$", DOCKERFILE, re.MULTILINE)
    for name in SITE:
        service = COMPOSE["services"][name]
        assert service["cap_drop"] == ["ALL"]
        assert service["read_only"] is True
    text = (ROOT / "compose.yaml").read_text()
    for secret in ("SECRET_KEY", "POSTGRES_PASSWORD", "REDIS_PASSWORD"):
        assert f"${{{secret}:?" in text
        assert f"${{{secret}:-" not in text


def test_the_workers_that_hold_jails_get_none_of_the_secrets():
    (pod,) = manifests("Deployment")["sandbox"]["template"]["spec"]["containers"]
    environments = [COMPOSE["services"][name]["environment"] for name in site_programs.WITH_JAILS]
    environments.append({one["name"]: one.get("value", str(one)) for one in pod["env"]})
    for environment in environments:
        assert site_programs.WITHHELD.items() <= environment.items()
        assert "JAIL_DATABASE_URL" in environment["DATABASE_URL"]
    secrets = {name for name in environments[0] if re.search("SECRET|TOKEN|_PASSWORD$", name)}
    assert secrets <= set(site_programs.WITHHELD)


def test_only_the_web_server_is_reachable_from_outside_and_by_default_from_this_host():
    published = {
        name: service["ports"]
        for name, service in COMPOSE["services"].items()
        if "ports" in service
    }
    assert published == {"web": ["${ADDRESS:-127.0.0.1:8000}:8000"]}


def test_redis_has_a_ceiling_never_evicts_a_queue_and_is_not_root():
    redis = COMPOSE["services"]["redis"]
    assert re.search(r"--maxmemory \d+mb --maxmemory-policy volatile-lru", redis["command"][-1])
    assert redis["command"][0] == "redis-server" or redis["user"] == "redis"


def test_an_engine_before_25_can_run_it():
    assert "start_interval" not in (ROOT / "compose.yaml").read_text()


def test_every_variable_of_the_example_reaches_who_reads_it():
    here, not_here = (ROOT / ".env.example").read_text().split("# --- Not for containers")
    read = set(VARIABLE.findall((ROOT / "academy" / "settings.py").read_text()))
    elsewhere = set(EXAMPLE.findall(not_here)) | {"ADDRESS"}  # says where a port is published
    for name in set(SITE) - set(site_programs.WITH_JAILS):
        given = COMPOSE["services"][name]["environment"]
        assert read - elsewhere <= set(given)
        assert all(f"${{{variable}" in given[variable] for variable in read - elsewhere)
    for variable in EXAMPLE.findall(here):
        assert f"${{{variable}" in (ROOT / "compose.yaml").read_text(), variable


def test_a_misspelt_login_policy_reaches_the_service_that_all_others_wait_for():
    services = COMPOSE["services"]
    assert [name for name in SITE if "env_file" in services[name]] == ["prepare"]
    assert all("prepare" in services[name]["depends_on"] for name in set(SITE) - {"prepare"})
    for name in ("ACADEMY_LOCAL", "ACADEMY_PYTHON"):
        assert f"{name}={services['prepare']['environment'][name]} " in DOCKERFILE


def test_the_example_names_every_variable_there_is_and_no_other():
    named = set(EXAMPLE.findall((ROOT / ".env.example").read_text()))
    read = set(VARIABLE.findall((ROOT / "academy" / "settings.py").read_text()))
    composed = set(re.findall(r"\$\{([A-Z_]+)", (ROOT / "compose.yaml").read_text()))
    elsewhere = {"ACADEMY_LOCAL", "ACADEMY_PYTHON", "CHROMIUM", *OWN_FOLDERS}
    assert named == read | composed | elsewhere


def test_on_kubernetes_every_queue_has_workers_that_scale_by_metrics_that_exist():
    workers = {name: c[c.index("--queues") + 1] for name, c in pod_commands() if "--queues" in c}
    served = {*",".join(workers.values()).split(","), "real"}  # operators opt in to real clusters
    assert served == set(snapshots.QUEUES)
    scaled = {one["scaleTargetRef"]["name"]: one for one in manifests("ScaledObject").values()}
    assert workers.pop("acts") == "acts" and "acts" not in worker_loop.QUEUES  # apart from labs
    assert set(workers) <= set(scaled) <= set(manifests("Deployment"))
    text = prometheus.exposition(snapshots.take(), "")[0].decode()
    for trigger in (trigger for one in scaled.values() for trigger in one["triggers"]):
        query = trigger["metadata"]["query"]
        assert "# TYPE {} gauge".format(*re.findall(r"academy_\w+", query)) in text
        assert all(f'queue="{name}"' in text for name in re.findall(r'["|](\w+)', query))


@pytest.mark.django_db
def test_on_kubernetes_workers_wait_for_the_migrations(monkeypatch):
    folder = ROOT / "deploy" / "kubernetes"
    waits = {}
    for patch in yaml.safe_load((folder / "kustomization.yaml").read_text())["patches"]:
        pod = yaml.safe_load((folder / patch["path"]).read_text())["spec"]["template"]["spec"]
        for container in pod.get("initContainers", ()):
            waits |= dict.fromkeys(patch["target"]["name"].split("|"), container["command"])
    assert set(waits) == {name for name, command in pod_commands() if command[0] == "celery"}
    missing, out = [{("lessons", "9999_later")}] * 2 + [set()], io.StringIO()
    monkeypatch.setattr(health, "known_migrations", lambda: missing.pop(0))
    monkeypatch.setattr("academy.management.commands.wait_for_migrations.POLL_S", 0)
    call_command(*waits["grading"][2:], stdout=out)
    assert (missing, out.getvalue().count("1 not applied")) == ([], 1)


@pytest.mark.django_db
def test_on_kubernetes_web_pods_need_the_migrations_but_not_redis(client, settings, monkeypatch):
    (web,) = manifests("Deployment")["web"]["template"]["spec"]["containers"]
    probe = web["readinessProbe"]["httpGet"]["path"]
    settings.REDIS_BROKER_URL = settings.REDIS_CHUNKS_URL = f"unix://{ROOT}/no-such-socket"
    assert (client.get(probe).status_code, client.get("/readyz").status_code) == (200, 503)
    monkeypatch.setattr(health, "known_migrations", lambda: {("lessons", "9999_later")})
    assert client.get(probe).status_code == 503


def test_every_proxy_waits_longer_than_an_answer_may():
    nginx = (ROOT / "deploy" / "nginx.conf").read_text()
    web = yaml.safe_load_all((ROOT / "deploy" / "kubernetes" / "web.yaml").read_text())
    (ingress,) = (one["spec"] for one in web if one["kind"] == "Ingress")
    assert ingress["ingressClassName"] == "traefik"  # which has no timeout for a reply
    for way in ("read", "send"):
        (directive,) = re.findall(rf"proxy_{way}_timeout (\d+)s;", nginx)
        assert int(directive) == REPLY_S_MAX > ANSWER.wait_s_max


def test_nothing_kills_a_web_process_before_its_answers_are_stored(data):
    folder, pod = ROOT / "deploy" / "kubernetes", {}
    for patch in yaml.safe_load((folder / "kustomization.yaml").read_text())["patches"]:
        if re.fullmatch(patch["target"].get("name", "web"), "web"):
            pod |= yaml.safe_load((folder / patch["path"]).read_text())["spec"]["template"]["spec"]
    (web,) = manifests("Deployment")["web"]["template"]["spec"]["containers"]
    pre_stop_s = int(web["lifecycle"]["preStop"]["exec"]["command"][-1])
    launched = site_programs.web(data, {}, listener=3)
    assert pod["terminationGracePeriodSeconds"] - pre_stop_s >= REPLY_S_MAX
    assert int(COMPOSE["services"]["web"]["stop_grace_period"].removesuffix("s")) >= REPLY_S_MAX
    assert launched.grace_s >= REPLY_S_MAX
    assert "--lifespan" not in [*DOCKER_COMMAND, *launched.command]


def test_one_service_builds_the_image_and_the_others_wait_for_it():
    services = {name: COMPOSE["services"][name] for name in SITE}
    assert [name for name, service in services.items() if "build" in service] == ["prepare"]
    del services["prepare"]
    for service in services.values():
        assert service["pull_policy"] == "never"
        assert "prepare" in service["depends_on"]


@pytest.mark.needs("root")
@pytest.mark.slow
def test_the_last_step_of_the_image_collects_static_files_that_its_user_can_read(tmp_path):
    """The step runs with /app and /data in a temporary directory, and makes no account."""
    settings, step = re.findall(r"^(?:ENV|RUN) (.*)", DOCKERFILE.replace("\\\n", ""), re.M)[-2:]
    (tmp_path / "app").mkdir()
    script = f"""
        useradd() {{ :; }}
        python() {{ [ "$1" != manage.py ] || (cd {ROOT} && {sys.executable} "$@"); }}
        export {re.sub("(?<==)/(?=app|data)", f"{tmp_path}/", settings)}
        {step.replace(" /data", f" {tmp_path}/data").replace("-o academy", "-o 10001")}
    """
    ended = subprocess.run(
        ["sh", "-ec", script],
        env={"PATH": os.defpath},
        cwd=tmp_path / "app",
        capture_output=True,
        text=True,
    )
    assert ended.returncode == 0, ended.stderr
    assert (tmp_path / "app/staticfiles/staticfiles.json").stat().st_mode & stat.S_IROTH
    assert (tmp_path / "data").stat().st_uid == 10001


def hsts(client, settings, monkeypatch, **variables):
    """The header of a site that was started with these variables."""
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    for name, value in runpy.run_module("academy.settings").items():
        if name.startswith("SECURE_HSTS"):
            setattr(settings, name, value)
    return client.get("/healthz", secure=True).headers.get("Strict-Transport-Security")


@pytest.mark.filterwarnings("ignore:'academy.settings' found in sys.modules")
@pytest.mark.parametrize(
    ("variables", "header"),
    [
        ({"HSTS_PRELOAD": "1"}, None),
        ({"HTTPS": "1"}, "max-age=31536000"),
        ({"HTTPS": "1", "HSTS_SECONDS": "300"}, "max-age=300"),
        ({"HTTPS": "1", "HSTS_INCLUDE_SUBDOMAINS": "1"}, "max-age=31536000; includeSubDomains"),
        (
            {"HTTPS": "1", "HSTS_INCLUDE_SUBDOMAINS": "1", "HSTS_PRELOAD": "1"},
            "max-age=31536000; includeSubDomains; preload",
        ),
    ],
)
def test_hsts_covers_subdomains_and_asks_for_preloading_only_by_choice(
    client, settings, monkeypatch, variables, header
):
    assert hsts(client, settings, monkeypatch, **variables) == header


@pytest.mark.filterwarnings("ignore:'academy.settings' found in sys.modules")
def test_preloading_without_subdomains_is_refused(client, settings, monkeypatch):
    with pytest.raises(ImproperlyConfigured, match="HSTS_PRELOAD=1 needs HSTS_INCLUDE_SUBDOMAINS"):
        hsts(client, settings, monkeypatch, HTTPS="1", HSTS_PRELOAD="1")


def test_the_image_has_every_requirement():
    """The service `real` needs even the one that downloads servers."""
    assert re.search(r"pip install .* -r /tmp/requirements\.txt$", DOCKERFILE, re.MULTILINE)


def test_the_image_has_as_few_malloc_arenas_as_the_launcher(data):
    arenas = site_programs.web(data, {}, listener=3).environment["MALLOC_ARENA_MAX"]
    assert f" MALLOC_ARENA_MAX={arenas} " in DOCKERFILE


def test_the_benchmark_keeps_the_shipped_proxy_rules_and_stays_on_loopback(tmp_path):
    built = build_configuration(9000, [9001, 9002], tmp_path)
    addresses = re.findall(r"(?m)^ +(?:listen|server) ([^ ;]+)", built)
    assert addresses == ["127.0.0.1:9001", "127.0.0.1:9002", "127.0.0.1:9000"]
    assert SHIPPED.read_text().split("location /")[1] in built
    assert "/etc/ssl" not in built and "/var/log" not in built
