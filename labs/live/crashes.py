"""Lets the processes of one machine share what they know about runs that do not return."""

import fcntl
import logging
import os
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from django import db
from redis.exceptions import RedisError

from labs.budget import crash_notes
from labs.live import schedule
from labs.releases.release import make_private_folder
from labs.runs import faults

logger = logging.getLogger(__name__)


@cache
def find_folder() -> Path:
    """Sites that share a machine have different databases, and so different folders."""
    database = [str(db.connection.settings_dict[name]) for name in ("HOST", "PORT", "NAME")]
    return make_private_folder() / f"crashes-{faults.compute_digest(database)}"


def begin_process() -> None:
    """Called in each new web process and worker process, which may be replacing a crashed one."""
    find_folder().mkdir(exist_ok=True)
    crash_notes.keep_in(find_folder())
    faults.use_database()
    try:
        record_crashes()
    except (db.Error, RedisError) as error:
        logger.warning("A lab's crash will be recorded later: %s", error)


def begin_web_process() -> None:
    begin_process()
    faults.digest_installed_labs()
    try:
        faults.load_setup_faults()
    except db.Error as error:
        logger.warning("The faults of labs cannot be read: %s", error)
    finally:
        db.close_old_connections()


def record_crashes() -> None:
    for overrun, fields in crash_notes.collect_crashes(find_folder()):
        if fields is None:
            logger.error("%s Its process was ended.", overrun)
        else:
            schedule.withhold(faults.record(faults.Subject(*fields), overrun).key)


@cache
def open_locks() -> int:
    return os.open(make_private_folder() / "runs.lock", os.O_RDWR | os.O_CREAT, 0o600)


@contextmanager
def try_to_lock(computation: str) -> Iterator[bool]:
    """A job expires sooner than a step's budget, so one looping run would occupy every worker in
    turn. Unlike a longer lease, this lock ends the moment that its process dies.
    """
    offset = int(faults.compute_digest(computation), 16) % 2**60
    try:
        fcntl.lockf(open_locks(), fcntl.LOCK_EX | fcntl.LOCK_NB, 1, offset)
    except BlockingIOError, PermissionError:
        yield False
        return
    try:
        yield True
    finally:
        fcntl.lockf(open_locks(), fcntl.LOCK_UN, 1, offset)
