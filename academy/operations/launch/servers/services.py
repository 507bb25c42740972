"""Provides the site's servers: those that the environment names, and private ones for the rest."""

import os

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.processes import Supervisor
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import external
from academy.operations.launch.servers.private_postgresql import PrivatePostgreSQL, build_jail_url
from academy.operations.launch.servers.private_redis import PrivateRedis
from academy.runtime.paths import OWN_FOLDERS

REDIS = ("REDIS_URL", "REDIS_BROKER_URL", "REDIS_CHUNKS_URL")
# The variables that `up` writes to env.json, so that other commands can use its site.
SHARED = ("DATABASE_URL", "SECRET_KEY", "BACKUP_KEEP", *REDIS, *OWN_FOLDERS)
OF_A_REAL_SITE = (
    *("DATABASE_URL", "JAIL_DATABASE_URL", "SECRET_KEY", "REDIS_"),
    *("SITE_URL", "EMAIL_URL"),
)


def start(data: DataDirectory, supervisor: Supervisor, throwaway: bool = False) -> dict[str, str]:
    """Returns the environment for every process of the site. A `throwaway` site ignores the servers
    and the key that our own environment names, so it cannot touch a real site.
    """
    ignored = OF_A_REAL_SITE if throwaway else ()
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith(ignored)
    }
    if throwaway:
        environment["BACKUP_KEEP"] = "0"
    account = server_account()
    data.create(account)
    if environment.get("DATABASE_URL"):
        external.check_database(environment["DATABASE_URL"])
    for name in filter(environment.get, REDIS):
        external.check_redis(environment[name], name)
    if not environment.get("DATABASE_URL"):
        environment["DATABASE_URL"] = PrivatePostgreSQL(data, account, supervisor).start()
        environment["JAIL_DATABASE_URL"] = build_jail_url(environment["DATABASE_URL"])
    if not environment.get("REDIS_URL"):
        environment["REDIS_URL"] = PrivateRedis(data, account, supervisor).start()
    return environment | {
        "SECRET_KEY": environment.get("SECRET_KEY") or data.secret_key(),
        "ACADEMY_LOCAL": str(data.path),
        "DJANGO_SETTINGS_MODULE": "academy.settings",
        "PYTHONUNBUFFERED": "1",
    }
