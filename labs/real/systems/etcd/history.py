"""Records the console's requests as the operations that are checked for linearizability.

A request for a range is an operation on each key in it that was ever put. Both branches of a
transaction are invoked, and the one that was not taken fails with the value NOT_TAKEN.
"""

from collections.abc import Awaitable, Iterator, Sequence

from labs.real.errors import CommandError
from labs.real.systems.etcd import api, formats
from labs.real.systems.etcd.formats import Answer
from labs.real.systems.etcd.requests import Request
from labs.real.systems.etcd.system import Etcd

NOT_TAKEN = "(branch not taken)"  # static/player/series.js does not count these as failed requests
FUNCTIONS = {"range": "read", "put": "write", "delete_range": "delete"}


class History:
    def __init__(self, system: Etcd, client: str) -> None:
        self.system, self.cluster, self.client = system, system.cluster, client
        self.keys: dict[str, None] = {}  # that were ever put, in that order

    async def record(
        self,
        node: str,
        call: Awaitable[Answer],
        success: Sequence[Request],
        failure: Sequence[Request] | None = None,
    ) -> Answer:
        """Await the call. Without `failure`, it is one request and no transaction."""
        requests = [*success, *(failure or ())]
        for request in (one for one in requests if one.kind == "put"):
            self.keys[request.key] = None
            if request.fields["lease"]:
                self.system.leased_keys.add(request.key)
        operations = [dict(self.invoke(request)) for request in requests]
        outcome, value, latest = "info", None, self.system.revision
        try:
            answer = await call
            outcome, responses, first = "fail", [answer], 0
            if failure is not None:
                value = NOT_TAKEN
                responses = [response for _, response in formats.list_responses(answer)]
                first = 0 if answer.get("succeeded") else len(success)
            for at, response in enumerate(responses, first):
                self.complete(operations[at], response)
                self.report(node, requests[at], int(answer["header"]["revision"]), latest)
        except api.NoAnswer:
            for request in sorted(requests, key=lambda one: one.kind == "range")[:1]:
                note = f"{FUNCTIONS[request.kind]}_timed_out"
                self.cluster.report(node, note, key=request.subject)
            raise
        except CommandError, ConnectionRefusedError:
            outcome = "fail"
            raise
        finally:
            for id in (id for unfinished in operations for id in unfinished.values()):
                self.cluster.complete(id, outcome, value)
        return answer

    def invoke(self, request: Request) -> Iterator[tuple[str, int]]:
        """The id of the operation on each key."""
        fields = request.fields
        if fields.get("revision") or fields.get("keys_only") or fields.get("ignore_value"):
            return  # it neither sees nor changes a current value
        f = FUNCTIONS[request.kind]
        value = api.decoded(fields["value"]) if request.kind == "put" else None
        for key in filter(request.covers, self.keys) if "range_end" in fields else [request.key]:
            if key not in self.system.leased_keys:
                yield key, self.cluster.invoke(self.client, f, key, value)

    def complete(self, operations: dict[str, int], response: Answer) -> None:
        """Leaves those in `operations` about which a read with a limit says nothing."""
        pairs = response.get("kvs", ())
        found = {api.decoded(pair["key"]): api.decoded(pair.get("value", "")) for pair in pairs}
        for key in [key for key in operations if key in found or not response.get("more")]:
            self.cluster.complete(operations.pop(key), "ok", found.get(key))

    def report(self, node: str, request: Request, revision: int, latest: int) -> None:
        if request.kind != "range":
            self.system.revision = max(self.system.revision, revision)
            note = "written" if request.kind == "put" else "deleted"
            self.cluster.report(node, note, key=request.subject, revision=self.system.revision)
        elif not request.fields["revision"]:
            note = "stale_read" if revision < latest else "read"
            self.cluster.report(node, note, key=request.subject, revision=revision, latest=latest)
