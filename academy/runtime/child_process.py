"""Ties a process to its parent, so that it ends even if the parent is killed.

Celery's pool processes call `end_with_parent` themselves. The launcher starts every program
through this file, as a script that needs only the standard library:

    child_process.py PARENT SIGNAL UID:GID DIRECTORY PROGRAM [ARGUMENT ...]

The script changes its account (unless that is `-`) and its directory, and then executes the
program. Linux forgets the parent-death signal when the account changes, so the signal is requested
last. It is sent when the thread that started the process ends, so that thread must live as long as
the process should. Other systems have no such signal and rely on the launcher's watchdog alone.
"""

import ctypes
import os
import sys

PR_SET_PDEATHSIG = 1
# With this variable, a program may exit with this code, and is started again when it is needed.
MAY_REST, RESTS = "ACADEMY_MAY_REST", 75


def end_with_parent(parent: int, signal_number: int) -> None:
    """Request a signal for when the parent ends, or exit now if it has already ended."""
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal_number)
    if os.getppid() != parent:
        sys.exit(1)


def main() -> None:
    parent, signal_number, account, directory, *command = sys.argv[1:]
    if account != "-":
        uid, gid = (int(part) for part in account.split(":"))
        os.setgroups([])
        os.setgid(gid)
        os.setuid(uid)
    os.chdir(directory)
    end_with_parent(int(parent), int(signal_number))
    try:
        os.execv(command[0], command)  # noqa: S606
    except OSError as error:
        sys.exit(f"{command[0]}: {error.strerror}")


if __name__ == "__main__":
    main()
