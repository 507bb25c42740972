"""The site under drill: `manage.py up` in a directory of its own, seen from outside."""

import asyncio
import contextlib
import http.client
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import psutil

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.launch.servers.executables import REDIS_NAMES
from academy.runtime.paths import ROOT, command_line

LAUNCHER = "launcher"
# The processes to kill for each kind. Any one of its words identifies a process's command line.
KINDS: dict[str, list[Iterable[str]]] = {
    "worker-background": [("background@",)],
    "worker-sandbox": [("sandbox@",)],
    "worker-live": [("live@",), ("live-2@",)],  # both, or the other would simply take over
    "worker-acts": [("acts@",)],
    "web": [("uvicorn",)],
    "redis": [REDIS_NAMES],
    "postgresql": [("postgresql/",)],
}
READY_S = 180
DISK_MB = 700


class Site:
    def __init__(self, local: Path) -> None:
        self.local, self.port = local, free_port()
        self.address = f"http://127.0.0.1:{self.port}"
        names = ("DATABASE_URL", "SECRET_KEY", "SITE_URL", "EMAIL_URL", "ALLOWED_HOSTS", "HTTPS")
        kept = {
            name: value
            for name, value in os.environ.items()
            if name not in names and not name.startswith("REDIS_")
        }
        self.environment = {**kept, "ACADEMY_LOCAL": str(local), "BACKUP_KEEP": "0"}
        self.launcher: subprocess.Popen[bytes] | None = None

    async def start(self, wait_s: float = READY_S) -> None:
        command = command_line("up", "--port", str(self.port))
        self.local.mkdir(parents=True, exist_ok=True)
        with (self.local.parent / "up.log").open("ab") as log:
            self.launcher = subprocess.Popen(
                command,
                env=self.environment,
                cwd=ROOT,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        deadline = time.monotonic() + wait_s
        while not await asyncio.to_thread(self.ready):
            if self.launcher.poll() is not None or time.monotonic() > deadline:
                said = (self.local.parent / "up.log").read_text(errors="replace")
                raise LaunchError(f"The site under drill did not start. It said:\n{said[-2000:]}")
            await asyncio.sleep(0.05)

    def ready(self) -> bool:
        if DataDirectory(self.local).abandoned():
            return False
        asked = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)
        try:
            asked.request("GET", "/readyz")
            return asked.getresponse().status == 200
        except OSError, http.client.HTTPException:
            return False
        finally:
            asked.close()

    def process(self, kind: str, words: Iterable[str]) -> psutil.Process:
        assert self.launcher
        for child in psutil.Process(self.launcher.pid).children():
            with contextlib.suppress(psutil.NoSuchProcess):
                command = " ".join(child.cmdline())
                if any(word in command for word in words):
                    return child
        raise LaunchError(f"The site under drill has no process of the kind {kind}.")

    def kill(self, kind: str) -> None:
        """With all that it started, and without a word."""
        for words in KINDS[kind]:
            os.killpg(self.process(kind, words).pid, signal.SIGKILL)

    async def kill_launcher(self) -> None:
        """Killed, and started again at once, as a service manager does it."""
        assert self.launcher
        self.launcher.kill()
        await asyncio.to_thread(self.launcher.wait)
        await self.start()

    @contextlib.contextmanager
    def full_disk(self) -> Iterator[None]:
        """For the length of the block nothing more can be written."""
        filling = self.local.parent / "filling"
        try:
            with filling.open("wb", buffering=0) as file, contextlib.suppress(OSError):
                while True:
                    file.write(bytes(1024 * 1024))
            with filling.open("ab", buffering=0) as file, contextlib.suppress(OSError):
                while True:
                    file.write(b"x")
            yield
        finally:
            filling.unlink(missing_ok=True)

    async def run(self, module: str, asked: object) -> Any:
        """A module of ours beside the site, with the site's own settings; JSON in, JSON out."""
        command, given = [sys.executable, "-m", module], json.dumps(asked).encode()
        done = await asyncio.to_thread(
            subprocess.run,
            command,
            input=given,
            env=self.environment,
            cwd=ROOT,
            capture_output=True,
        )
        if done.returncode:
            raise LaunchError(
                f"{module} ended with: {done.stderr.decode(errors='replace')[-2000:]}"
            )
        return json.loads(done.stdout)

    def logs_with(self, secrets: Iterable[str]) -> list[str]:
        """Names of logs in which one of these stands."""
        wanted = [secret.encode() for secret in secrets]
        logs = [*sorted((self.local / "log").glob("*.log*")), self.local.parent / "up.log"]
        return [log.name for log in logs if any(secret in log.read_bytes() for secret in wanted)]

    async def end(self) -> None:
        if self.launcher is not None and self.launcher.poll() is None:
            self.launcher.terminate()
            await asyncio.to_thread(self.launcher.wait)


@contextlib.contextmanager
def small_disk(directory: Path) -> Iterator[bool]:
    """A disk in memory that can be filled without harm to anybody, where this account may make one.
    Whether it is one.
    """
    mount = [
        "mount",
        "-t",
        "tmpfs",
        "-o",
        f"size={DISK_MB}m,mode=0755",
        "academy-drill",
        str(directory),
    ]
    able = (
        sys.platform == "linux"
        and os.geteuid() == 0
        and subprocess.run(mount, capture_output=True).returncode == 0
    )
    try:
        yield able
    finally:
        if able:
            subprocess.run(["umount", "--lazy", str(directory)], check=True)
