"""Root works as the account whose site this is: what root made there would be closed to the owner
from then on. Standard library only: `manage.py` imports it before anything is installed.
"""

import os
import pwd
import sys
from pathlib import Path


def work_as_owner(*places: Path) -> None:
    """Become the owner of the first of these places that exists."""
    there = next((path for path in places if path.exists()), None)
    if os.geteuid() != 0 or there is None or there.stat().st_uid == 0:
        return
    uid, gid = there.stat().st_uid, there.stat().st_gid
    try:
        owner = pwd.getpwuid(uid)
    except KeyError:  # a folder from outside a container
        name = str(uid)
        os.setgroups([])
    else:
        name, gid = owner.pw_name, owner.pw_gid
        os.initgroups(name, gid)
        os.environ |= {"HOME": owner.pw_dir, "USER": name, "LOGNAME": name}
    os.setgid(gid)
    os.setuid(uid)
    if not os.access(Path.cwd(), os.X_OK):  # no child could start in root's home
        os.chdir("/")
    print(
        f"{there} belongs to {name}, so this command runs as {name}.", file=sys.stderr, flush=True
    )


def stays_root(arguments: list[str]) -> bool:
    """Whether this command changes the service, for which it needs root."""
    return arguments[:1] == ["install"] or (
        arguments[:1] == ["rollback"] and "ACADEMY_COMMAND" in os.environ
    )
