"""Which of Valkey's commands a console accepts, and how a line is read. The same lists make up the
ACL of the console's user.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from labs.real.errors import CommandError, Mistyped, NotAllowed


def list_names(text: str) -> tuple[str, ...]:
    """`CLIENT:ID,LIST` stands for CLIENT ID and CLIENT LIST."""
    groups = (word.rpartition(":") for word in text.split())
    return tuple(f"{head} {name}".strip() for head, _, rest in groups for name in rest.split(","))


READS = list_names("""
    EXISTS TYPE TTL PTTL EXPIRETIME PEXPIRETIME KEYS SCAN RANDOMKEY DBSIZE TOUCH DUMP SORT_RO
    GET MGET STRLEN GETRANGE SUBSTR LCS GETBIT BITCOUNT BITPOS BITFIELD_RO PFCOUNT
    HGET HMGET HGETALL HKEYS HVALS HLEN HEXISTS HSTRLEN HRANDFIELD HSCAN HTTL HPTTL HEXPIRETIME
    HPEXPIRETIME LRANGE LLEN LINDEX LPOS
    SMEMBERS SISMEMBER SMISMEMBER SCARD SRANDMEMBER SINTER SINTERCARD SUNION SDIFF SSCAN
    ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE ZRANGEBYLEX ZREVRANGEBYLEX ZRANK ZREVRANK ZSCORE
    ZMSCORE ZCARD ZCOUNT ZLEXCOUNT ZRANDMEMBER ZINTER ZINTERCARD ZUNION ZDIFF ZSCAN
    XRANGE XREVRANGE XLEN XREAD XPENDING XINFO:STREAM,GROUPS,CONSUMERS
    GEOPOS GEODIST GEOHASH GEOSEARCH
    PING ECHO TIME INFO ROLE LASTSAVE LOLWUT SELECT WAIT MULTI EXEC DISCARD WATCH UNWATCH
    PUBLISH SPUBLISH PUBSUB:CHANNELS,NUMSUB,NUMPAT,SHARDCHANNELS
    CLIENT:LIST,INFO,ID,GETNAME,SETNAME COMMAND:COUNT,DOCS,INFO,LIST,GETKEYS ACL:WHOAMI,CAT
    OBJECT:ENCODING,FREQ,IDLETIME,REFCOUNT MEMORY:USAGE,STATS,DOCTOR
    SLOWLOG:GET,LEN LATENCY:LATEST,HISTORY,DOCTOR
""")
WRITES = list_names("""
    DEL UNLINK EXPIRE PEXPIRE EXPIREAT PEXPIREAT PERSIST RENAME RENAMENX COPY MOVE SORT
    SET SETNX SETEX PSETEX MSET MSETNX GETSET GETDEL GETEX DELIFEQ APPEND SETRANGE
    INCR INCRBY INCRBYFLOAT DECR DECRBY SETBIT BITOP BITFIELD PFADD PFMERGE
    HSET HSETNX HMSET HDEL HINCRBY HINCRBYFLOAT HSETEX HGETEX HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT
    HPERSIST LPUSH RPUSH LPUSHX RPUSHX LPOP RPOP LMPOP LSET LINSERT LREM LTRIM LMOVE RPOPLPUSH
    BLPOP BRPOP BLMPOP BLMOVE BRPOPLPUSH SADD SREM SPOP SMOVE SINTERSTORE SUNIONSTORE SDIFFSTORE
    ZADD ZREM ZINCRBY ZPOPMIN ZPOPMAX ZMPOP BZPOPMIN BZPOPMAX BZMPOP ZREMRANGEBYSCORE
    ZREMRANGEBYRANK ZREMRANGEBYLEX ZRANGESTORE ZINTERSTORE ZUNIONSTORE ZDIFFSTORE
    GEOADD GEOSEARCHSTORE XADD XDEL XTRIM XREADGROUP XACK XCLAIM XAUTOCLAIM
    XGROUP:CREATE,DESTROY,SETID,CREATECONSUMER,DELCONSUMER
""")
SUBSCRIPTIONS = ("SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE")
COMMON = (*READS, *WRITES, *SUBSCRIPTIONS)
BLOCKING = (
    *list_names("BLPOP BRPOP BLMPOP BLMOVE BRPOPLPUSH BZPOPMIN BZPOPMAX BZMPOP XREAD XREADGROUP"),
    *SUBSCRIPTIONS,
)
OWN = ("HELP", "QUIT", "EXIT", "CONFIG GET")  # that the console's user never sends to a server

REASONS = {
    "scripts and modules run code inside the server": "EVAL EVALSHA EVAL_RO EVALSHA_RO SCRIPT "
    "FUNCTION FCALL FCALL_RO MODULE",
    "the console is logged in as an ordinary user": "AUTH HELLO RESET ACL DEBUG MONITOR CONFIG "
    "CLIENT:KILL,PAUSE,UNPAUSE,UNBLOCK,REPLY,TRACKING SLOWLOG:RESET LATENCY:RESET MEMORY:PURGE",
    "the lab manages its servers, so use its buttons": "SHUTDOWN REPLICAOF SLAVEOF FAILOVER SYNC "
    "PSYNC MIGRATE RESTORE SAVE BGSAVE BGREWRITEAOF "
    "SENTINEL:SET,MONITOR,REMOVE,RESET,CONFIG,FLUSHCONFIG,DEBUG,SIMULATE-FAILURE "
    "CLUSTER:MEET,FORGET,RESET,FAILOVER,REPLICATE,SETSLOT,ADDSLOTS,DELSLOTS,BUMPEPOCH,FLUSHSLOTS",
    "it would remove the keys of the lab's client": "FLUSHALL FLUSHDB SWAPDB",
    "Ctrl-C ends a subscription": "UNSUBSCRIBE PUNSUBSCRIBE SUNSUBSCRIBE",
}
REFUSED = {name: reason for reason, names in REASONS.items() for name in list_names(names)}
ELSEWHERE = {
    "SENTINEL": "this lab has no Sentinel",
    **dict.fromkeys(
        ("CLUSTER", "ASKING", "READONLY", "READWRITE"), "this lab is no Valkey Cluster"
    ),
}

PROMPT = re.compile(r"(\$|[\w.:\[\]()-]*>)\s+")  # as documentation shows it before a command
WORD = re.compile(r"""([^\s"']*)(?:"((?:\\.|[^"\\])*)"|'((?:\\'|[^'])*)')?(?:\s+|$)""", re.DOTALL)
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", "b": "\b", "a": "\a"}
OPTIONS = {"-h": True, "-p": True, "-n": True, "-c": False, "--raw": False, "--no-raw": False}


@dataclass(frozen=True, slots=True)
class Command:
    name: str  # one or two words in capitals; empty if the line only starts valkey-cli
    arguments: list[str]
    options: dict[str, str] | None  # of valkey-cli, if the line began with that


def parse(line: str, offered: Sequence[str]) -> Command:
    """Raises CommandError."""
    prompt = PROMPT.match(line := line.strip())
    words = split_words(line[prompt.end() :] if prompt else line)
    options = take_options(words) if words[0].lower() in ("valkey-cli", "redis-cli") else None
    if not words:
        return Command("", [], options)
    known, typed = (*offered, *OWN), [word.upper() for word in words[:2]]
    for length in (2, 1):
        name = " ".join(typed[:length])
        if name in known and name.split() == typed[:length]:
            return Command(name, words[length:], options)
    raise explain_refusal(words, known)


def explain_refusal(words: list[str], known: Sequence[str]) -> CommandError:
    first, both = words[0].upper(), " ".join(words[:2]).upper()
    related = [name for name in known if name.startswith(f"{first} ")]
    if first in ELSEWHERE and not related:
        return NotAllowed(first, ELSEWHERE[first])
    if related and words[1:] in ([], ["help"], ["HELP"]):
        return CommandError(f"Of the {first} commands, this console has {', '.join(related)}.")
    for name in (both, first):
        if name in REFUSED:
            return NotAllowed(both if related else name, REFUSED[name])
    return Mistyped(" ".join(words[:2]), related) if related else Mistyped(words[0], known)


def take_options(words: list[str]) -> dict[str, str]:
    """Removes the program's name and its options from the words."""
    options = {}
    del words[0]
    while words and words[0].startswith("-"):
        option = words.pop(0)
        if option not in OPTIONS:
            raise NotAllowed(option, f"this valkey-cli has only {', '.join(OPTIONS)}")
        options[option] = words.pop(0) if OPTIONS[option] and words else ""
    return options


def split_words(line: str) -> list[str]:
    """As valkey-cli splits a line. A byte that is no UTF-8 becomes a surrogate."""
    words, at = [], 0
    while at < len(line):
        if not (found := WORD.match(line, at)):
            raise CommandError(
                "Invalid argument(s): a quote is not closed, or no space follows it."
            )
        double = re.sub(r"\\(x[0-9a-fA-F]{2}|.)", unescape, found[2] or "")
        words.append(found[1] + double + (found[3] or "").replace("\\'", "'"))
        at = found.end()
    return words or [""]


def unescape(found: re.Match[str]) -> str:
    if len(found[1]) == 1:
        return ESCAPES.get(found[1], found[1])
    return bytes.fromhex(found[1][1:]).decode(errors="surrogateescape")


def list_completions(offered: Sequence[str]) -> dict[str, list[str]]:
    following: dict[str, list[str]] = {}
    for first, *second in map(str.split, sorted((*offered, *OWN))):
        following.setdefault(first, []).extend(second)
    groups = {first.lower(): seconds for first, seconds in following.items() if seconds}
    return {"": list(following), **groups}
