"""etcd's own rights: the console's user may read and write keys, and has no role of an operator.

The token is a JWT, which a member verifies by itself. etcd's default tokens are issued through Raft
and kept in memory, so a restarted member would forget them, and a login needs a quorum.
"""

import secrets

from labs.real import limits
from labs.real.cluster import Cluster
from labs.real.systems.etcd import api

USER = "student"
KEY_FILE = "/data/token.key"
OPTIONS = {
    "auth-token": f"jwt,sign-method=HS256,priv-key={KEY_FILE},ttl={2 * limits.RUN_S}s",
    "bcrypt-cost": 4,  # the password is random, so a slow hash would only delay the start
}


async def enable(cluster: Cluster, node: str) -> str:
    """Returns the user's token. Nobody can log in as root, which has no password."""
    login = {"name": USER, "password": secrets.token_hex()}
    all_keys = {"permType": "READWRITE", **api.prefix_range("")}
    steps: list[tuple[str, dict[str, object]]] = [
        ("user/add", {"name": "root", "options": {"no_password": True}}),
        ("user/grant", {"user": "root", "role": "root"}),
        ("role/add", {"name": USER}),
        ("role/grant", {"name": USER, "perm": all_keys}),
        ("user/add", {**login}),
        ("user/grant", {"user": USER, "role": USER}),
        ("enable", {}),
    ]
    for path, request in steps:
        await api.call(cluster, node, f"auth/{path}", **request)
    return str((await api.call(cluster, node, "auth/authenticate", **login))["token"])
