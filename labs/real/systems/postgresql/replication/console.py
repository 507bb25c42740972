"""The console of the replication lab notices which server has committed a write."""

import re

from labs.real.errors import CommandError, WrongNode
from labs.real.systems.postgresql.client import IDLE, Result, SqlError
from labs.real.systems.postgresql.psql import Psql
from labs.real.systems.postgresql.replication.system import Replication

READ_ONLY = "25006"
CHANGED = re.compile(
    r"(INSERT 0|UPDATE|DELETE|MERGE) [1-9]|CREATE|ALTER|DROP|TRUNCATE|REFRESH|COMMENT"
)


class ReplicaPsql(Psql):
    system: Replication
    timeout_s = 30  # a synchronous commit may be waiting

    def __init__(self, system: Replication, name: str) -> None:
        super().__init__(system, name)
        self.has_written: set[str] = set()  # the servers whose open transaction has

    def explain(self, error: SqlError, printed: str) -> CommandError:
        if error.code == READ_ONLY and self.node != self.system.primary:
            return WrongNode(printed, f"select the primary, {self.system.primary}")
        return super().explain(error, printed)

    async def ran(self, statement: str, result: Result) -> None:
        node, system = self.node, self.system
        # CREATE TABLE AS has the tag of a query, but no result.
        has_copied = result.tag.startswith("SELECT") and not (result.columns or result.rows)
        if CHANGED.match(result.tag) or has_copied:
            self.has_written.add(node)
        if self.session.status != IDLE or node not in self.has_written:
            return
        self.has_written.remove(node)
        if not result.error and result.tag != "ROLLBACK":
            note = "written" if node == system.primary else "diverged"
            self.cluster.report(node, note, primary=system.primary)
