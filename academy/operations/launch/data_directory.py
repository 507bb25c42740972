"""The directory in which the site keeps everything on this machine, and its lock.

    settings.env          the operator's settings (`configuration/`)
    last-start.json       the login policy and the own folders with which `up` last started
    upgrade.json          the state of an upgrade that has not finished
    previous.json         the commit that ran before the last upgrade
    restored/             the labs and lessons that a restore has brought
    secret_key            signs sessions and links, and encrypts the secrets in backups
    former_secret_keys    the keys of older backups, one on each line
    env.json              how other commands reach the servers; exists only while they run
    lock                  held by the command that runs the servers, and by its watchdog
    alerts.json           the current warnings, and the mail that was sent about them
    course.imported       lets `prepare` see that the course is unchanged
    postgresql/<major>/   the database, named after the version that made it
    redis/                a configuration, rewritten at each start
    log/  backups/  staticfiles/

Only the owner can read it. Root runs the servers under another account, which may be unable to
enter the directory (a checkout in a home of mode 0700). Their files are then in
/var/lib/academy/<name>, and the file `data-directory` holds that path.
"""

import contextlib
import fcntl
import hashlib
import json
import os
import secrets
import shutil
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes.account import Account, reachable
from academy.runtime.disk_space import SERVERS_RECORD
from academy.runtime.paths import COMMAND, HERE, INSTALLED, ROOT, data_directory

ELSEWHERE = Path("/var/lib/academy")
SPACE_MB = 200
ENDING_S = 45  # how long a killed launcher's watchdog may need to end its servers


class DataDirectory:
    def __init__(self, path: Path | None = None) -> None:
        self.path = (path or data_directory()).absolute()
        self.secret_key_file = self.path / "secret_key"
        self.former_keys_file = self.path / "former_secret_keys"
        self.env_file = self.path / "env.json"
        self.settings_file = self.path / "settings.env"
        self.last_start_file = self.path / "last-start.json"
        self.upgrade_file = self.path / "upgrade.json"
        self.previous_file = self.path / "previous.json"
        self.restored_labs = self.path / "restored" / "labs"
        self.restored_lessons = self.path / "restored" / "lessons"
        self.lock_file = self.path / "lock"
        self.logs = self.path / "log"
        self.backups = self.path / "backups"

    def create(self, account: Account | None) -> None:
        for path in (self.path, self.logs, self.backups):
            path.mkdir(parents=True, exist_ok=True)
            path.chmod(0o711 if account and path == self.path else 0o700)

    def require_space(self) -> None:
        free_mb = shutil.disk_usage(self.path).free // 1_000_000
        if free_mb < SPACE_MB:
            raise LaunchError(
                f"The site needs {SPACE_MB} MB on the disk of {self.path}, which has {free_mb} MB "
                "free. Free some space and start again."
            )

    def servers(self, account: Account | None) -> Path:
        """The directory for the servers' own files: here, unless their account cannot come here."""
        noted = self.elsewhere()
        if noted or reachable(self.path, account):
            return noted or self.path
        name = hashlib.sha256(str(self.path).encode()).hexdigest()[:8]
        elsewhere = ELSEWHERE / f"{'site' if INSTALLED else ROOT.name}-{name}"
        elsewhere.mkdir(parents=True, exist_ok=True)
        (self.path / SERVERS_RECORD).write_text(f"{elsewhere}\n")
        return elsewhere

    def elsewhere(self) -> Path | None:
        """Where the servers' files are when they are not here."""
        record = self.path / SERVERS_RECORD
        return Path(record.read_text().strip()) if record.exists() else None

    def secret_key(self) -> str:
        if not self.secret_key_file.exists():
            # Of two first commands at once, both must end up with the same key.
            with tempfile.NamedTemporaryFile("w", dir=self.path) as new:
                print(secrets.token_urlsafe(50), file=new, flush=True)
                with contextlib.suppress(FileExistsError):
                    os.link(new.name, self.secret_key_file)
        return self.secret_key_file.read_text().strip()

    def has_key(self, key: str) -> bool:
        return self.secret_key_file.exists() and self.secret_key() == key

    def remember_keys(self, *keys: str) -> None:
        """Call it before a key is replaced or deleted, because backups may need it."""
        known = self.former_keys_file.read_text() if self.former_keys_file.exists() else ""
        lines = dict.fromkeys([*known.splitlines(), *keys])
        write_private(self.former_keys_file, "".join(f"{key}\n" for key in lines if key))

    def running(self) -> dict[str, str]:
        """What the holder of the lock wrote down, empty before its servers are up."""
        return read_variables(self.env_file)

    def read_last_start(self) -> dict[str, str]:
        return read_variables(self.last_start_file)

    def locked(self) -> bool:
        """Whether someone runs the servers of this checkout now."""
        if not self.lock_file.exists():
            return False
        with self.lock_file.open("a") as file:
            return not try_lock(file.fileno())

    def abandoned(self) -> bool:
        """Whether the servers still run although their launcher was killed."""
        pid = self.lock_file.read_text().partition(" ")[0] if self.locked() else ""
        return bool(pid) and not alive(pid)

    def wait_while_abandoned(self) -> None:
        """Until such servers have ended."""
        deadline = time.monotonic() + ENDING_S
        while self.abandoned() and time.monotonic() < deadline:
            time.sleep(0.1)

    def holder(self) -> str:
        """The command that runs the servers now, "" if none does."""
        return self.lock_file.read_text().partition(" ")[2] if self.locked() else ""

    @contextlib.contextmanager
    def lock(self, what: str) -> Iterator[int]:
        """Become the command that runs the servers. Yields the lock's descriptor for the watchdog.
        If the previous holder was killed, this waits until its watchdog has ended its servers.
        """
        with self.lock_file.open("a+") as file:
            deadline = time.monotonic() + ENDING_S
            while not try_lock(file.fileno()):
                file.seek(0)
                pid, _, holder = file.read().partition(" ")
                if alive(pid) or time.monotonic() > deadline:
                    raise LaunchError(self.taken(pid, holder))
                time.sleep(0.1)
            file.truncate(0)
            file.write(f"{os.getpid()} {what}")
            file.flush()
            yield file.fileno()
            file.truncate(0)

    def taken(self, pid: str, holder: str) -> str:
        address = self.running().get("ADDRESS", "")
        where = f", at {address}" if address else ""
        what = f"{holder or COMMAND}, process {pid}{where}"
        return (
            f"Academy is running in {HERE} already: {what}. Use that one, or end it "
            f"with Ctrl-C or `kill {pid}`."
        )


def read_variables(path: Path) -> dict[str, str]:
    try:
        return dict(json.loads(path.read_text()))
    except FileNotFoundError, ValueError:
        return {}


def try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def alive(pid: str) -> bool:
    """Whether that process runs. A zombie, dead but not yet collected by its parent, does not."""
    try:
        os.kill(int(pid), 0)
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except ProcessLookupError, ValueError:
        return False
    except FileNotFoundError:  # no /proc here, or gone this moment
        return not Path("/proc/self").exists()
    except PermissionError:
        return True


def write_private(path: Path, text: str, account: Account | None = None) -> None:
    """Mode 0600 from the first byte, and never half a file."""
    new = path.with_name(f"{path.name}.new")
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(text.encode(errors="surrogateescape"))
    if account:
        os.chown(new, account.uid, account.gid)
    new.replace(path)
