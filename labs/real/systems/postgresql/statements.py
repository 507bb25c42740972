"""Which SQL a console accepts.

A statement is judged by how it begins, and the server runs only one statement for each request. If
we split a line differently from the server, the result is an error and not a way around the list.
"""

import re
from collections.abc import Iterator
from difflib import get_close_matches

from labs.real.errors import CommandError, Mistyped, NotAllowed

QUERIES = ("SELECT", "WITH", "VALUES", "TABLE")
WRITES = ("INSERT", "UPDATE", "DELETE", "MERGE", "TRUNCATE")
TRANSACTIONS = (
    *("BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT", "SAVEPOINT", "RELEASE", "LOCK"),
    *("SET TRANSACTION", "SET CONSTRAINTS", "SET SESSION CHARACTERISTICS"),
)
TOOLS = ("EXPLAIN", "SHOW", "ANALYZE", "VACUUM", "CLUSTER", "REINDEX", "REFRESH", "COMMENT")
OBJECTS = (
    *("TABLE", "UNLOGGED TABLE", "INDEX", "UNIQUE INDEX", "VIEW", "OR REPLACE VIEW"),
    *("MATERIALIZED VIEW", "SEQUENCE", "TYPE", "DOMAIN", "STATISTICS"),
)
SETTINGS = (
    *("synchronous_commit", "default_transaction_isolation", "transaction_isolation"),
    *("lock_timeout", "statement_timeout", "random_page_cost", "seq_page_cost"),
    *("TIME ZONE", "timezone", "datestyle", "intervalstyle"),
    *(f"enable_{one}scan" for one in ("seq", "index", "indexonly", "bitmap")),
    *(f"enable_{one}" for one in ("nestloop", "hashjoin", "mergejoin", "sort", "hashagg")),
    *("enable_material", "enable_memoize"),
)
DEFINITIONS, ASSIGNMENTS = ("CREATE", "ALTER", "DROP"), ("SET", "RESET")
VERBS = (*QUERIES, *WRITES, *TRANSACTIONS, *TOOLS, *DEFINITIONS, *ASSIGNMENTS)

NO_TEMPORARY = "it needs a temporary table, which the console's role cannot create"
# By the statement's first word, or by what it would create, alter or drop.
REASONS = {
    "the console has no files. Use INSERT and SELECT instead": "COPY",
    "it would run your code inside the server": "DO CALL LOAD FUNCTION PROCEDURE ROUTINE TRIGGER "
    "RULE EXTENSION LANGUAGE AGGREGATE OPERATOR CAST",
    "the console is logged in as an ordinary user": "GRANT REVOKE REASSIGN CHECKPOINT SECURITY "
    "ROLE USER GROUP POLICY SYSTEM TABLESPACE PUBLICATION SUBSCRIPTION SERVER FOREIGN OWNED",
    "the lab has one database, shop, and the console is connected to it": "DATABASE SCHEMA "
    "CREATEDB DROPDB PSQL",
    NO_TEMPORARY: "TEMP TEMPORARY",
    "the lab has to see each statement when it runs": "PREPARE EXECUTE DEALLOCATE DECLARE FETCH "
    "MOVE CLOSE DISCARD",
    "the console does not wait for notifications": "LISTEN UNLISTEN NOTIFY",
}
REFUSED = {word: reason for reason, words in REASONS.items() for word in words.split()}


def _any(*words: str) -> str:
    return "(?:" + "|".join(words).replace(" ", r"\s+") + r")(?![\w$.])"


FLAGS = re.IGNORECASE | re.ASCII | re.DOTALL
ALLOWED = re.compile(
    rf"[(\s]*{_any(*QUERIES)}|{_any(*WRITES, *TRANSACTIONS, *TOOLS)}"
    rf"|{_any(*DEFINITIONS)}\s+{_any(*OBJECTS)}"
    rf"|(?:SET(?:\s+LOCAL|\s+SESSION)?|RESET)\s+{_any(*SETTINGS)}",
    FLAGS,
)
TOKEN = re.compile(
    r"""\bE'(?:[^'\\]|\\.|'')*'|'[^']*'|"[^"]*"|(\$\w*\$).*?\1|--[^\n]*|/\*"""
    r"""|\\use\b|\\(?:'[^'\n]*'|[^\n\\])*|.""",  # a command of psql ends with its line
    FLAGS,
)
COMMENT_MARK = re.compile(r"/\*|\*/")
KNOWN = (
    f"{', '.join((*QUERIES, *WRITES))}\n{', '.join(TRANSACTIONS)}\n{', '.join(TOOLS)}\n"
    "CREATE, ALTER and DROP of a table, index, view, materialized view, sequence, type or domain\n"
    f"SET and RESET of {', '.join(SETTINGS)}"
)


def scan(text: str) -> Iterator[str]:
    """The tokens, with a space for each comment. Block comments can be nested."""
    at = 0
    while found := TOKEN.match(text, at):
        token, at = found[0], found.end()
        depth = int(token == "/*")  # noqa: S105
        while depth:
            if not (mark := COMMENT_MARK.search(text, at)):
                raise CommandError("A comment that begins with /* is not closed.")
            depth, at = depth + (1 if mark[0] == "/*" else -1), mark.end()
        yield " " if token.startswith(("--", "/*")) else token


def split(text: str) -> list[str]:
    """The statements and the backslash commands, without comments. Raises CommandError unless all
    statements are allowed.
    """
    pieces = [""]
    for token in scan(text):
        if token == ";":  # noqa: S105
            pieces.append("")
        elif token == r"\use":  # noqa: S105 - its argument is a statement
            pieces.append(token)
        elif token.startswith("\\"):
            pieces += [token.rstrip("; "), ""]
        else:
            pieces[-1] += token
    found = [piece.strip() for piece in pieces if piece.strip()]
    for piece in found:
        if not piece.startswith("\\") and not ALLOWED.match(piece):
            raise explain_refusal(piece)
    return found


def explain_refusal(statement: str) -> CommandError:
    words = re.findall(r"[\w.]+", statement) or [statement]
    verb = words[0].upper()
    rest = [word for word in words[1:] if word.upper() not in ("OR", "REPLACE", "LOCAL", "SESSION")]
    second = "".join(rest[:1])
    if verb in DEFINITIONS and second.upper() in REFUSED:
        return NotAllowed(f"{verb} {second.upper()}", REFUSED[second.upper()])
    if verb in DEFINITIONS:
        return Mistyped(f"{verb} {second}".strip(), [f"{verb} {kind}" for kind in OBJECTS])
    if verb in ASSIGNMENTS and get_close_matches(second.lower(), SETTINGS, cutoff=0.85):
        return Mistyped(second, SETTINGS, "setting")
    if verb in ASSIGNMENTS:
        reason = "the lab relies on the other settings. Type help for those that you can change"
        return NotAllowed(f"{verb} {second}", reason)
    return NotAllowed(verb, REFUSED[verb]) if verb in REFUSED else Mistyped(words[0], VERBS)


def verb_of(statement: str) -> str:
    """The first keyword of a statement that is allowed."""
    return str(re.findall("[A-Z]+", statement.upper())[0])
