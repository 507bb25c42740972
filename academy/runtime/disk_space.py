"""The free space on the disks that hold the site's data."""

import errno
import os
import shutil
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Self

GB = 1 << 30
LOW_SHARE, LOW_BYTES_MIN, LOW_BYTES_MAX = 0.1, 2 * GB, 20 * GB
FULL_BYTES = 32 << 20  # PostgreSQL stops when it cannot create a log segment of 16 MB
DISK_FULL_SQLSTATE = "53100"
SERVERS_RECORD = "data-directory"  # holds the path of the servers' files, if they are elsewhere


@dataclass(frozen=True, slots=True)
class Disk:
    free_bytes: int
    size_bytes: int

    @classmethod
    def measure(cls, folder: Path) -> Self:
        usage = shutil.disk_usage(folder)
        return cls(usage.free, usage.total)

    def is_low(self, margin: float = 1.0) -> bool:
        low_bytes = min(max(LOW_SHARE * self.size_bytes, LOW_BYTES_MIN), LOW_BYTES_MAX)
        return self.free_bytes < margin * low_bytes

    def is_full(self, margin: float = 1.0) -> bool:
        return self.free_bytes < margin * FULL_BYTES


def list_data_folders(data_directory: Path) -> list[Path]:
    """Empty in a container whose disk holds none of the site's data: a read-only one, or a pod
    without the backups' volume, to which containerd gives a writable folder on its node instead.
    """
    if os.environ.get("KUBERNETES_SERVICE_HOST") and not (data_directory / "backups").is_dir():
        return []
    folders = [data_directory]
    with suppress(OSError):
        folders.append(Path((data_directory / SERVERS_RECORD).read_text().strip()))
    return [folder for folder in folders if os.access(folder, os.W_OK)]


def measure_disks(data_directory: Path) -> list[Disk]:
    return [Disk.measure(folder) for folder in list_data_folders(data_directory)]


def is_space_error(error: BaseException | None) -> bool:
    if error is None:
        return False
    return (
        getattr(error, "sqlstate", None) == DISK_FULL_SQLSTATE
        or getattr(error, "errno", None) in (errno.ENOSPC, errno.EDQUOT)
        or is_space_error(error.__cause__ or error.__context__)
    )
