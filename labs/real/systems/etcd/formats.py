"""Prints the gateway's answers as etcdctl 3.4 prints them, in each format of --write-out.

The gateway leaves out every field that is zero, and writes 64-bit numbers as strings.
"""

import base64
import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from labs.real.errors import CommandError, NotAllowed
from labs.real.systems.etcd import api
from labs.real.systems.etcd.commands import read_choice

Answer = dict[str, Any]
COLUMNS = {
    "member list": "ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER",
    "endpoint status": "ENDPOINT,ID,VERSION,DB SIZE,IS LEADER,IS LEARNER,RAFT TERM,RAFT INDEX,"
    "RAFT APPLIED INDEX,ERRORS",
    "endpoint health": "ENDPOINT,HEALTH,TOOK,ERROR",
}
HEADER = "ClusterID=cluster_id MemberID=member_id Revision=revision RaftTerm=raft_term"
PAIR = "Key=key CreateRevision=create_revision ModRevision=mod_revision Version=version Value=value"
STATUS = "RaftIndex=raftIndex RaftTerm=raftTerm RaftAppliedIndex=raftAppliedIndex"
NAMES = {"range": "get", "put": "put", "delete_range": "del"}


def choose_format(name: str, options: Mapping[str, str]) -> str:
    """Raises CommandError."""
    wanted = options.get("write-out", "simple")
    if wanted == "protobuf":
        raise NotAllowed("The format protobuf", "the console shows only text")
    chosen = read_choice(wanted, "output format", "simple", "json", "table", "fields")
    if chosen == "table" and name not in COLUMNS:
        raise CommandError("Error: table not supported as output format")
    return chosen


def format_answer(name: str, answer: Answer, options: Mapping[str, str]) -> list[str]:
    """The lines for the command `name`."""
    match choose_format(name, options):
        case "json":
            return [json.dumps(shape_json(name, with_numbers(answer)), separators=(",", ":"))]
        case "fields":
            return list(format_fields(name, answer))
        case "table":
            return format_table(COLUMNS[name].split(","), list(list_rows(name, answer)))
    return list(format_simple(name, answer, options))


def list_responses(txn: Answer) -> Iterator[tuple[str, Answer]]:
    for response in txn.get("responses", ()):
        for kind, answer in response.items():
            yield kind.removeprefix("response_"), answer


# simple and table


def format_simple(name: str, answer: Answer, options: Mapping[str, str]) -> Iterator[str]:
    def show(*pairs: Answer | None) -> Iterator[str]:
        for pair in filter(None, pairs):
            for part in ("value",) if "print-value-only" in options else ("key", "value"):
                data = base64.b64decode(pair.get(part, ""))
                is_hex = "hex" in options
                yield (
                    "".join(map(r"\x{:02x}".format, data))
                    if is_hex
                    else data.decode(errors="replace")
                )

    lease, ttl = f"lease {int(answer.get('ID', 0)):016x}", answer.get("TTL", 0)
    match name:
        case "get":
            yield from show(*answer.get("kvs", ()))
        case "put":
            yield from ("OK", *show(answer.get("prev_kv")))
        case "del":
            yield from (answer.get("deleted", "0"), *show(*answer.get("prev_kvs", ())))
        case "txn":
            yield "SUCCESS" if answer.get("succeeded") else "FAILURE"
            for kind, response in list_responses(answer):
                yield from ("", *format_simple(NAMES[kind], response, options))
        case "watch":
            for event in answer["events"]:
                yield from (event.get("type", "PUT"), *show(event.get("prev_kv"), event["kv"]))
        case "lease grant":
            yield f"{lease} granted with TTL({ttl}s)"
        case "lease keep-alive":
            yield f"{lease} keepalived with TTL({ttl})"
        case "lease revoke":
            yield f"{lease} revoked"
        case "lease timetolive" if "grantedTTL" not in answer:
            yield f"{lease} already expired"
        case "lease timetolive":
            keys = " ".join(map(api.decoded, answer.get("keys", ())))
            attached = f", attached keys([{keys}])" if "keys" in options else ""
            yield f"{lease} granted with TTL({answer['grantedTTL']}s), remaining({ttl}s){attached}"
        case "lease list":
            yield f"found {len(answer.get('leases', ()))} leases"
            yield from (f"{int(one['ID']):016x}" for one in answer.get("leases", ()))
        case "alarm list":
            for alarm in answer.get("alarms", ()):
                yield f"memberID:{alarm['memberID']} alarm:{alarm['alarm']} "
        case "endpoint health":
            for endpoint, _, took, error in list_rows(name, answer):
                healthy = f"healthy: successfully committed proposal: took = {took}"
                unhealthy = f"unhealthy: failed to commit proposal: {error}"
                yield f"{endpoint} is {unhealthy if error else healthy}"
        case _:
            yield from map(", ".join, list_rows(name, answer))


def list_rows(name: str, answer: Answer) -> Iterator[list[str]]:
    for member in answer.get("members", ()):
        urls = (",".join(member.get(kind, ())) for kind in ("peerURLs", "clientURLs"))
        yield [f"{int(member['ID']):x}", "started", member["name"], *urls, "false"]
    for entry in answer.get("endpoints", ()):
        if name == "endpoint health":
            health = json.dumps(entry["health"])
            yield [entry["endpoint"], health, entry["took"], entry.get("error", "")]
            continue
        status, id = entry["Status"], entry["Status"]["header"]["member_id"]
        yield [
            *(entry["Endpoint"], f"{int(id):x}", status["version"]),
            *(format_size(int(status["dbSize"])), json.dumps(status.get("leader") == id), "false"),
            *(status.get(key, "0") for key in ("raftTerm", "raftIndex", "raftAppliedIndex")),
            ", ".join(status.get("errors", ())),
        ]


def format_size(size_bytes: int) -> str:
    size, unit = (size_bytes / 1e6, "MB") if size_bytes >= 1e6 else (size_bytes / 1e3, "kB")
    return f"{size:.{int(size < 10)}f} {unit}"


def format_table(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> list[str]:
    widths = [max(map(len, cells)) for cells in zip(columns, *rows, strict=True)]

    def join(cells: Sequence[str], align: str) -> str:
        padded = (f"{cell:{align}{width}}" for cell, width in zip(cells, widths, strict=True))
        return f"| {' | '.join(padded)} |"

    rule = f"+{'+'.join('-' * (width + 2) for width in widths)}+"
    return [rule, join(columns, "^"), rule, *(join(row, ">") for row in rows), rule]


# json


def with_numbers(value: Any, name: str = "") -> Any:
    if isinstance(value, dict):
        return {key: with_numbers(inner, key) for key, inner in value.items()}
    if isinstance(value, list):
        return [with_numbers(inner, name) for inner in value]
    is_number = isinstance(value, str) and value.lstrip("-").isdecimal()
    return int(value) if is_number and name not in ("key", "keys", "value") else value


def shape_json(name: str, answer: Answer) -> Any:
    """etcdctl prints the structs of its Go client, some of which differ from the API's messages."""
    header, id, ttl = answer.get("header", {}), answer.get("ID", 0), answer.get("TTL", 0)
    match name:
        case "txn" if "responses" in answer:
            responses = [
                {"Response": {f"Response{kind.title().replace('_', '')}": response}}
                for kind, response in list_responses(answer)
            ]
            return answer | {"responses": responses}
        case "watch":
            events = [
                event | ({"type": 1} if "type" in event else {}) for event in answer["events"]
            ]
            rest = {"CompactRevision": 0, "Canceled": False, "Created": False}
            return {"Header": header, "Events": events, **rest}
        case "lease grant":
            return header | {"ID": id, "TTL": ttl, "Error": ""}
        case "lease keep-alive":
            return header | {"ID": id, "TTL": ttl}
        case "lease revoke":
            return {"header": header}
        case "lease timetolive":
            granted = {"granted-ttl": answer.get("grantedTTL", 0), "keys": answer.get("keys")}
            return header | {"id": id, "ttl": ttl, **granted}
        case "lease list":
            return header | {"leases": [{"id": one["ID"]} for one in answer.get("leases", ())]}
    return answer.get("endpoints", answer)


# fields


def format_field(label: str, value: object) -> str:
    return f'"{label}" : {value}'


def pick_fields(source: Answer, labels: str, prefix: str = "") -> Iterator[str]:
    """`labels` has a word Label=name for each field."""
    for label, name in (word.split("=") for word in labels.split()):
        value = source.get(name, 0)
        if name in ("key", "value"):
            value = json.dumps(api.decoded(value or ""), ensure_ascii=False)
        yield format_field(prefix + label, value)


def format_fields(name: str, answer: Answer) -> Iterator[str]:
    def show(prefix: str, *pairs: Answer | None) -> Iterator[str]:
        for pair in filter(None, pairs):
            yield from pick_fields(pair, f"{PAIR} Lease=lease", prefix)

    if "endpoints" not in answer:
        yield from pick_fields(answer.get("header", {}), HEADER)
    match name:
        case "get":
            yield from show("", *answer.get("kvs", ()))
            yield format_field("More", json.dumps("more" in answer))
            yield from pick_fields(answer, "Count=count")
        case "put":
            yield from show("Prev", answer.get("prev_kv"))
        case "del":
            yield from pick_fields(answer, "Deleted=deleted")
            yield from show("Prev", *answer.get("prev_kvs", ()))
        case "txn":
            yield format_field("Succeeded", json.dumps("succeeded" in answer))
            for kind, response in list_responses(answer):
                yield from format_fields(NAMES[kind], response)
        case "watch":
            for event in answer["events"]:
                yield format_field("Type", event.get("type", "PUT"))
                yield from (*show("Prev", event.get("prev_kv")), *show("", event["kv"]))
        case "lease grant" | "lease keep-alive":
            yield from pick_fields(answer, "ID=ID TTL=TTL")
        case "lease timetolive":
            yield from pick_fields(answer, "ID=ID TTL=TTL GrantedTTL=grantedTTL")
            for key in answer.get("keys", ()):
                yield from pick_fields({"key": key}, "Key=key")
        case "lease list":
            yield from (format_field("ID", one["ID"]) for one in answer.get("leases", ()))
        case "alarm list":
            for alarm in answer.get("alarms", ()):
                yield from (*pick_fields(alarm, "MemberID=memberID AlarmType=alarm"), "")
        case "member list":
            for member in answer["members"]:
                yield format_field("ID", member["ID"])
                yield format_field("Name", f'"{member["name"]}"')
                for label, urls in (("PeerURL", "peerURLs"), ("ClientURL", "clientURLs")):
                    yield from (format_field(label, f'"{url}"') for url in member.get(urls, ()))
                yield from (format_field("IsLearner", "false"), "")
        case "endpoint health":
            for endpoint, *rest in list_rows(name, answer):
                labels = ("Endpoint", "Health", "Took", "Error")
                yield from (*map(format_field, labels, (f'"{endpoint}"', *rest)), "")
        case "endpoint status":
            for entry in answer["endpoints"]:
                status = entry["Status"]
                yield from pick_fields(status["header"], HEADER)
                yield format_field("Version", f'"{status["version"]}"')
                yield from pick_fields(status, "DBSize=dbSize Leader=leader")
                yield from (format_field("IsLearner", "false"), *pick_fields(status, STATUS))
                yield format_field("Errors", f"[{' '.join(status.get('errors', ()))}]")
                yield from (format_field("Endpoint", f'"{entry["Endpoint"]}"'), "")
