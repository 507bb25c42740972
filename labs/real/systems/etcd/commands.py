"""Which of etcdctl's commands and options the console accepts, and how a line is read."""

from dataclasses import dataclass, field

from labs.real.console import words_of
from labs.real.errors import CommandError, Mistyped, NotAllowed

# The usage of each command is also its grammar: brackets mark what is optional.
COMMANDS = {
    "put": "KEY [VALUE] [--lease=ID] [--prev-kv] [--ignore-value] [--ignore-lease]",
    "get": "KEY [RANGE_END] [--consistency=l|s] [--prefix] [--from-key] [--rev=N] [--limit=N] "
    "[--order=ASCEND|DESCEND] [--sort-by=TARGET] [--keys-only] [--print-value-only]",
    "del": "KEY [RANGE_END] [--prefix] [--from-key] [--prev-kv]",
    "txn": "[--interactive]",
    "watch": "KEY [RANGE_END] [--prefix] [--rev=N] [--prev-kv]",
    "compaction": "REVISION [--physical]",
    "lease grant": "TTL",
    "lease list": "",
    "lease timetolive": "ID [--keys]",
    "lease keep-alive": "ID [--once]",
    "lease revoke": "ID",
    "lock": "NAME [--ttl=N]",
    "elect": "NAME [PROPOSAL] [--listen]",
    "member list": "",
    "endpoint status": "[--cluster]",
    "endpoint health": "[--cluster]",
    "alarm list": "",
    "move-leader": "MEMBER",
    "version": "",
    "help": "[COMMAND] [SUBCOMMAND]",
}
GLOBAL_OPTIONS = "[--endpoints=LIST] [--write-out=simple|json|table|fields] [--hex] [--help]"
SHORT_OPTIONS = {"-w": "--write-out", "-i": "--interactive", "-l": "--listen", "-h": "--help"}
ALIASES = {"compact": "compaction"}

NO_SHELL = "this console is no shell and starts no programs"
REASONS = {
    "the lab needs its three members": "member add,member remove,member update,member promote",
    "the console is logged in as an ordinary user": "auth,user,role,defrag,alarm disarm,"
    "endpoint hashkv,--user,--password",
    "the console has no files": "snapshot,migrate,--cacert,--cert,--key",
    "the console reaches only this cluster": "make-mirror,--discovery-srv,-d",
    "its load would stop the cluster": "check",
    "the lab's experiments rely on the default": "--command-timeout,--dial-timeout",
    "the console has no log": "--debug",
    "every watch keeps running, so you can start one after another": "watch --interactive",
    NO_SHELL: "etcd,curl,export,echo,cat,|,>,>>,&&",
}
REFUSED = {name: reason for reason, names in REASONS.items() for name in names.split(",")}
PREAMBLE = ("$", "export", "ETCDCTL_API=3", "etcdctl", "./etcdctl")  # as documentation has it


@dataclass(slots=True)
class Command:
    name: str
    arguments: list[str] = field(default_factory=list)
    options: dict[str, str] = field(default_factory=dict)  # by their long names, without dashes
    input: str = ""  # what follows << in a shell: a here-string, or the end of a here-document


def options_in(usage: str) -> dict[str, bool]:
    """Whether each takes a value."""
    options = (word.strip("[]").partition("=") for word in usage.split() if "--" in word)
    return {name: bool(equals) for name, equals, _ in options}


ALL_OPTIONS = options_in(" ".join((*COMMANDS.values(), GLOBAL_OPTIONS)))


def usage_of(name: str) -> str:
    return f"etcdctl {name} {COMMANDS[name]}".strip()


def parse(line: str) -> Command | None:
    """None if there is nothing to do, as for a comment. Raises CommandError."""
    words = words_of(line)
    is_bare = words[-1:] == ["etcdctl"]
    for word in PREAMBLE:
        if words[:1] == [word] and (word != "export" or words[1:] == ["ETCDCTL_API=3"]):
            del words[0]
    if not words:
        return Command("help") if is_bare else None
    command = take_options(words)
    take_name(command)
    if "help" in command.options or command.name == "help":
        return Command(
            "help", [*command.name.split(), *command.arguments][command.name == "help" :]
        )
    check_usage(command)
    return command


def take_options(words: list[str]) -> Command:
    """Options may stand anywhere, also before the command's name."""
    command, rest = Command(""), iter(words)
    for word in rest:
        if word == "--":
            command.arguments += rest
        elif word.startswith("<<"):
            command.input = word + (next(rest, "") if not word.strip("<") else "")
        elif word.startswith("-") and word != "-":
            name, equals, value = word.partition("=")
            if word.startswith("-w") and name != "-w":
                name, equals, value = "-w", "=", word[2:]
            name = SHORT_OPTIONS.get(name, name)
            if name in REFUSED:
                raise NotAllowed(name, REFUSED[name])
            if ALL_OPTIONS.get(name):
                command.options[name[2:]] = value if equals else next(rest, "")
            elif value not in ("", "true", "false") and name in ALL_OPTIONS:
                raise CommandError(f"{name} takes no value.")
            elif value != "false":
                command.options[name.removeprefix("--")] = ""
        else:
            command.arguments.append(word)
    return command


def take_name(command: Command) -> None:
    words = command.arguments or ["help"]
    words[0] = ALIASES.get(words[0], words[0])
    for name in (" ".join(words[:2]), words[0]):
        if name in REFUSED:
            raise NotAllowed(name, REFUSED[name])
        if name in COMMANDS:
            command.name, command.arguments = name, words[len(name.split()) :]
            return
    if "=" in words[0]:
        raise NotAllowed("Setting a variable", NO_SHELL)
    is_group = any(name.startswith(f"{words[0]} ") for name in COMMANDS)
    if is_group and not words[1:]:
        command.name, command.arguments = "help", words
        return
    has_subcommand = any(name.split()[1:] == words[1:2] != [] for name in COMMANDS)
    typed = " ".join(words[:2])
    raise Mistyped(typed if is_group or has_subcommand else words[0], [*COMMANDS, "etcdctl"])


def check_usage(command: Command) -> None:
    name, usage = command.name, COMMANDS[command.name]
    known = options_in(f"{usage} {GLOBAL_OPTIONS}")
    for option in (one if one.startswith("-") else f"--{one}" for one in command.options):
        if reason := REFUSED.get(f"{name} {option}"):
            raise NotAllowed(f"{name} {option}", reason)
        if option not in known:
            raise Mistyped(option, known, "option")
    arguments = [word for word in usage.split() if "--" not in word]
    extra = command.arguments[len(arguments) :]
    if extra and (name in ("lock", "watch") or {"|", ">", ">>", "&&"} & {*command.arguments}):
        raise NotAllowed("Running another program", NO_SHELL)
    least = sum("[" not in word for word in arguments)
    if extra or len(command.arguments) < least or (command.input and name != "txn"):
        raise CommandError(f"Usage: {usage_of(name)}")


def read_number(text: str, what: str, most: int = 2**63 - 1, base: int = 10) -> int:
    try:
        if 0 <= (value := int(text, base)) <= most:
            return value
    except ValueError:
        pass
    kind = "hexadecimal number" if base == 16 else f"number from 0 to {most}"
    raise CommandError(f"The {what} must be a {kind}.")


def read_choice(text: str, what: str, *choices: str) -> str:
    for choice in choices:
        if choice.lower() == text.lower():
            return choice
    raise CommandError(f"The {what} must be one of {', '.join(choices)}.")


def list_completions() -> dict[str, list[str]]:
    first = list(dict.fromkeys(name.split()[0] for name in COMMANDS))
    following: dict[str, list[str]] = {}
    for name, usage in COMMANDS.items():
        *group, last = name.split()
        if group:
            following.setdefault(group[0], []).append(last)
        following.setdefault(last, list(options_in(f"{usage} {GLOBAL_OPTIONS}")))
    formats = ["simple", "json", "table", "fields"]
    return following | {"": ["etcdctl", *first], "etcdctl": first, "help": first, "-w": formats}
