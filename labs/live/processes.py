"""Live runs on real processes in virtual time. A sandbox worker computes their slices.

Such a run has the events that the simulator would give it, so it is stored, rewound and shared like
any other. Starting processes costs more than a slice, so a worker keeps them for the next one.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Timer

from django.core.cache import cache

from labs import catalog, runs
from labs.live import quotas, sandbox_workers
from labs.models import Run
from labs.sandbox.host import Cluster
from labs.sandbox.jail import JailError

log = logging.getLogger(__name__)

KEPT_PROCESSES_MAX = 48  # in one worker process; the newest cluster is kept whatever its size
KEPT_S = 60
RETRY_S = 5  # after a process was lost

# Oldest first. Timers run in other threads; a cluster belongs to whoever pops it.
_kept: dict[str, tuple[Cluster, Timer]] = {}


def why_not(slug: str) -> str:
    """Why this lab cannot run on real processes now; "" if it can."""
    if slug not in catalog.slugs():
        return "Only the labs of the catalogue run on real processes."
    status = sandbox_workers.status()
    return "" if status else f"Real processes need the sandbox. {status.reason}"


def host_of(run: Run) -> str:
    """Jails have only the installed labs. An older run is simulated, with the same events."""
    is_simulated = run.host == Run.Host.PROCESSES and not (run.recorded or runs.is_current(run))
    return Run.Host.SIMULATOR if is_simulated else run.host


def check_ready(run: Run) -> None:
    """Raises RunRequestRefused if no sandbox worker can go on with the run now."""
    if why := why_not(run.lab) or cache.get(_trouble_key(run)):
        raise runs.RunRequestRefused("no_sandbox", why)
    quotas.keep_on_processes(run.owner_id, run.pk)


@contextmanager
def cluster_for(run: Run) -> Iterator[Cluster]:
    """The processes for one slice. If one is lost, the slice ends and the players are told."""
    lab = runs.lab_of(run)
    parameters = lab.check_parameters(run.parameters)
    key = f"{run.owner_id} {run.lab} {parameters}"  # a branch goes on with the same processes
    cluster = _take(key) or Cluster(lab, parameters)
    try:
        yield cluster
    except JailError as error:
        cluster.close()
        log.warning("run %s: %s", run.pk, error)
        cache.set(_trouble_key(run), "The sandbox lost a process of this run.", RETRY_S)
    except BaseException:
        cluster.close()
        raise
    else:
        _keep(key, cluster)


def _trouble_key(run: Run) -> str:
    return f"run:{run.pk}:trouble"


def _keep(key: str, cluster: Cluster) -> None:
    count = len(cluster.nodes)
    for other, (older, _) in reversed(_kept.copy().items()):
        count += len(older.nodes)
        if count > KEPT_PROCESSES_MAX:
            _close(other)
    timer = Timer(KEPT_S, _close, [key])
    timer.daemon = True
    _kept[key] = cluster, timer
    timer.start()


def _take(key: str) -> Cluster | None:
    cluster, timer = _kept.pop(key, (None, None))
    if timer is not None:
        timer.cancel()
    return cluster


def _close(key: str) -> None:
    if cluster := _take(key):
        cluster.close()
