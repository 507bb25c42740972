"""A SQL console. It has a session on each server, as the role `student`.

The console checks each statement and sends it itself, so the lab sees every result. The real psql
then prints that result. The queries of a describing command take the same way to the server.
"""

import asyncio
import re
import time
from collections.abc import Sequence
from contextlib import suppress
from typing import ClassVar

from labs.real.console import Shell, Text
from labs.real.errors import CommandError, Mistyped, NotAllowed
from labs.real.systems.postgresql import statements
from labs.real.systems.postgresql.client import DATABASE, IDLE, Result, Session, SqlError
from labs.real.systems.postgresql.server import PostgreSQL

ROWS_MAX, LINES_MAX = 50, 500  # of a query, and of a plan or a description
FORMATS_MAX = 100
CANCEL_S = 2

# The backslash commands that are given to psql. With these arguments, it expands nothing in them.
DESCRIBING = re.compile(r"d[A-Za-z]*\+?x?|(l|list|z)x?\+?x?|s[fv]\+?|h|help|echo")
FORMATTING = ("x", "a", "t", "pset", "set")
ARGUMENTS = re.compile(r"""[^`:\\\n]{0,200}""")
VARIABLES = re.compile(r"(VERBOSITY|SHOW_CONTEXT|ECHO_HIDDEN) +\w+")
LISTED = ("d", "d+", "dt", "dt+", "di", "dv", "dm", "ds", "dn", "du", "df", "dp", "dx", "l", "h")
OWN = ("?", "timing", "conninfo", "q", "g", "gx")
REASONS = {
    "the console has no files, editor or shell": "! i ir include o out w write e edit ef ev s cd "
    "copy setenv getenv lo_import lo_export",
    f"the lab has one database, {DATABASE}, and one role": "c connect password",
    "the console has no variables and no query buffer": "set unset gset gexec gdesc prompt if bind "
    "parse p r watch crosstabview errverbose",
}
REFUSED = {name: reason for reason, names in REASONS.items() for name in names.split()}
PROMPT = re.compile(r"(?:\$ )?(?:(\w+) ?=[*!]?[>#])?")  # as documentation shows it
KEYWORDS = (
    "FROM WHERE GROUP ORDER BY HAVING LIMIT OFFSET JOIN LEFT USING DISTINCT VALUES INTO RETURNING "
    "SELECT UPDATE ANALYZE ISOLATION LEVEL READ COMMITTED REPEATABLE SERIALIZABLE PRIMARY INCLUDE"
)


class Psql(Shell):
    system: PostgreSQL
    commands: ClassVar[dict[str, str]] = {}  # a lab's own, each with its help and a `do_` method

    def __init__(self, system: PostgreSQL, name: str) -> None:
        super().__init__(system, name)
        self.sessions = {id: system.session(id, name) for id in self.cluster.servers}
        self.running: tuple[str, asyncio.Future[Result | Exception]] | None = None
        self.formats: list[str] = []  # each run of psql begins with these commands
        self.is_timing = False

    @property
    def session(self) -> Session:
        return self.sessions[self.node]

    async def execute(self, line: str) -> None:
        """A line stops at its first error."""
        self.running = None
        is_help = line.rstrip("; ").lower() == "help"
        pieces = statements.split(r"\?" if is_help else remove_prompts(line))
        for piece, following in zip(pieces, [*pieces[1:], ""], strict=False):
            if piece.startswith("\\"):
                name, argument = [*piece[1:].split(maxsplit=1), "", ""][:2]
                await self.run_command(name, argument)
            else:
                await self.run(piece, [r"\x on"] if following == r"\gx" else [])

    # Backslash commands

    async def run_command(self, name: str, argument: str) -> None:
        if name in self.commands or (name in OWN and name not in ("g", "gx")):
            await getattr(self, "do_help" if name == "?" else f"do_{name}")(argument)
        elif name in ("g", "gx"):  # they only end a statement
            if argument:
                raise NotAllowed(rf"\{name} with an argument", REFUSED["o"])
        else:
            command = check_command(name, argument, [*LISTED, *FORMATTING, *OWN, *self.commands])
            await (self.set_format if name in FORMATTING else self.describe)(command)

    async def describe(self, command: str) -> None:
        async def answer(query: str) -> bytes:
            [statement] = statements.split(query)
            if statements.verb_of(statement) not in statements.QUERIES:
                raise NotAllowed(command, "it does more than describe")
            result = await self.ask(statement, LINES_MAX, is_observed=False)
            errors.extend([result.error] if result.error else [])
            return result.encode()

        errors: list[SqlError] = []
        output = await self.system.psql.run(self.list_commands(command), answer)
        if output.startswith("invalid command"):
            raise Mistyped(command.split()[0], [rf"\{name}" for name in LISTED])
        if errors:
            raise CommandError(output)
        self.print(Text(output, wraps=False))

    async def set_format(self, command: str) -> None:
        if len(self.formats) >= FORMATS_MAX:
            raise NotAllowed(command, rf"the format has changed {FORMATS_MAX} times. \q resets it")
        output = await self.system.psql.run(self.list_commands(command), refuse_query)
        if re.match(r"\\pset:|unrecognized value|invalid ", output):
            raise CommandError(output)
        if command not in (r"\pset", r"\set"):  # which only list the settings
            self.formats.append(command)
        if output:
            self.print(output)

    def list_commands(self, last: str, formats: Sequence[str] = ()) -> list[str]:
        return [*self.formats, *formats, r"\set QUIET off", last]

    async def do_timing(self, argument: str) -> None:
        if argument.lower() not in ("", "on", "off"):
            raise CommandError(r"\timing takes on or off.")
        self.is_timing = argument.lower() == "on" if argument else not self.is_timing
        self.print(f"Timing is {'on' if self.is_timing else 'off'}.")

    async def do_conninfo(self, argument: str) -> None:
        host = self.cluster.addresses[self.node]
        self.print(
            f'You are connected to database "{DATABASE}" as user "student" on host "{host}".'
        )

    async def do_q(self, argument: str) -> None:
        if self.session.status != IDLE:
            await self.run("ROLLBACK")
        self.session.close()
        self.formats, self.is_timing = [], False
        self.print(Text("The session has ended. The next command opens a new one.", "notice"))

    async def do_help(self, argument: str) -> None:
        psql = (
            r"\d, \d NAME, \dt+, \di, \l and psql's other describing commands",
            r"\x, \gx, \a, \t, \pset, \timing, \set VERBOSITY, \conninfo, \q",
            r"\h SELECT shows the syntax of a statement.",
        )
        self.print("\n".join((statements.KNOWN, *psql, *self.commands.values())))

    # Statements

    async def run(self, statement: str, formats: Sequence[str] = ()) -> None:
        is_query, began = statements.verb_of(statement) in statements.QUERIES, time.monotonic()
        result = await self.ask(statement, ROWS_MAX if is_query else LINES_MAX)
        took_ms = 1000 * (time.monotonic() - began)
        await self.conclude(statement, result, formats)
        if self.is_timing:
            self.print(f"Time: {took_ms:.3f} ms")

    async def ask(self, statement: str, rows_max: int, is_observed: bool = True) -> Result:
        """The request outlives an interruption, so that the session survives it."""

        async def request() -> Result | Exception:
            try:
                return await self.session.ask(statement, rows_max=rows_max)
            except (CommandError, OSError, EOFError) as error:
                return error

        answer: asyncio.Future[Result | Exception] = self.cluster.spawn(request())
        self.running = (statement if is_observed else "", answer)
        await asyncio.wait([answer])
        self.running = None
        if isinstance(result := answer.result(), Exception):
            if isinstance(result, CommandError) and not isinstance(result, SqlError):
                await self.stop_backend()  # the answer was too large
            raise result
        return result

    async def conclude(self, statement: str, result: Result, formats: Sequence[str] = ()) -> None:
        async def answer(query: str) -> bytes:
            return result.encode()

        await self.ran(statement, result)
        if not (result.columns or result.notices or result.error):
            return self.print(result.tag)
        output = await self.system.psql.run(self.list_commands(statement, formats), answer)
        if result.error:
            raise self.explain(result.error, output)
        self.print(Text(output, wraps=not result.columns))
        if not result.tag:
            self.print(Text(f"The console stops after {len(result.rows)} rows.", "notice"))
        return None

    async def ran(self, statement: str, result: Result) -> None:
        """For a lab to observe each statement that the server has answered."""

    def explain(self, error: SqlError, printed: str) -> CommandError:
        """A lab can add to what psql has printed for an error."""
        if error.code != "42501":
            return CommandError(printed)
        is_temporary = "temporary" in error.message  # such as REFRESH ... CONCURRENTLY
        reason = statements.NO_TEMPORARY if is_temporary else "the console is an ordinary user"
        return CommandError(f"{printed}\n{NotAllowed('This', reason)}")

    async def interrupted(self) -> None:
        if self.running is None:
            return
        statement, answer = self.running
        with suppress(OSError):
            async with asyncio.timeout(CANCEL_S):
                await self.session.cancel()
                await asyncio.wait([answer])
        try:
            if not answer.done() or not isinstance(result := answer.result(), Result):
                answer.cancel()
                self.show(Text("The session was closed, so its outcome is unknown.", "notice"))
                await self.stop_backend()
            elif statement:
                await self.conclude(statement, result)
        except CommandError as error:
            self.show(Text(str(error)[:1000], "error"))

    async def stop_backend(self) -> None:
        """A backend can go on computing after its client has left."""
        if await self.system.end_backend(self.node, self.session.pid):
            said = "The statement ignored the request to cancel it, so the server was restarted."
            self.show(Text(said, "notice"))


def check_command(name: str, argument: str, known: Sequence[str]) -> str:
    """The backslash command for psql. Raises CommandError."""
    if name == "set" and VARIABLES.fullmatch(argument):
        return rf"\set {argument}"
    if name in REFUSED or name.startswith("!"):
        raise NotAllowed(rf"\{name}", REFUSED.get(name, REFUSED["!"]))
    if name not in FORMATTING and not DESCRIBING.fullmatch(name):
        raise Mistyped(rf"\{name}", [rf"\{one}" for one in known])
    if not ARGUMENTS.fullmatch(argument):
        raise NotAllowed("This argument", "psql would run a backquote and expand a colon")
    return rf"\{name} {argument}".strip()


async def refuse_query(query: str) -> bytes:
    raise CommandError("psql has sent a query that was not expected.")


def remove_prompts(text: str) -> str:
    """The later lines have prompts only if the first one has."""
    found = PROMPT.match(text)
    assert found
    rest = text[found.end() :]
    return re.sub(rf"\n{found[1]}[=(-][*!]?[>#]", "\n", rest) if found[1] else rest


def list_completions(shell: type[Psql], *names: str) -> dict[str, list[str]]:
    """`names` are the lab's tables and columns."""
    commands = [rf"\{name}" for name in (*LISTED, "x", "pset", *OWN, *shell.commands)]
    verbs = list(dict.fromkeys(verb.split()[0] for verb in statements.VERBS))
    kinds = ["TABLE", "INDEX", "UNIQUE", "VIEW", "MATERIALIZED", "SEQUENCE", "STATISTICS"]
    settings = [name for name in statements.SETTINGS if name.islower()]
    return {"": [*verbs, *commands], "*": [*names, *KEYWORDS.split(), *kinds, *settings]}
