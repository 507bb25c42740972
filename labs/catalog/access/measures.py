"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.access import mistakes, shop, signing
from labs.catalog.access.shop import ALICE, MALLORY, S
from labs.engine.diagrams import Timeline
from labs.engine.events import NoteEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear

CLOSE_US = 50_000


def revoked_us(moment: Moment) -> int:
    if not (found := moment.notes("revoked")):
        raise Unclear("Nothing was revoked.")
    return found[0].t_us


def expiry_s(moment: Moment) -> int:
    login = moment.simulation.processes[MALLORY].node.disk.logins.get(ALICE)
    if login is None:
        raise Unclear("Mallory has stolen no cookie.")
    return signing.expiry_s(login.token)


def late_attempts(moment: Moment) -> list[NoteEvent]:
    since_us = revoked_us(moment)
    attempts = moment.notes("impersonated", "locked_out")
    edges = since_us, expiry_s(moment) * S
    if any(abs(one.fields["arrived_us"] - edge) < CLOSE_US for one in attempts for edge in edges):
        raise Unclear("A request arrives just as the login ends.")
    return [one for one in attempts if one.fields["arrived_us"] > since_us]


def accepted(moment: Moment) -> Measured:
    count = sum(one.name == "impersonated" for one in late_attempts(moment))
    why = "The gateway looks each session up, so the revocation takes effect at once."
    if moment.simulation.parameters["sessions"] == "jwt":
        why = f"The gateway looks nothing up, so the token works until {expiry_s(moment)} s."
    return Measured(
        value=str(count),
        why=why,
        mistakes=tuple(mistakes.explain_accepted(moment, late_attempts(moment))),
    )


def show_login(moment: Moment) -> Table:
    rows = [("Alice's sessions are revoked at", f"{revoked_us(moment) / S:.1f} s")]
    if moment.simulation.parameters["sessions"] == "jwt":
        rows.append(("The last JWT that Mallory got expires at", f"{expiry_s(moment)} s"))
    return Table(title="The stolen login", columns=("Event", "Time"), rows=tuple(rows))


def show_attempts(moment: Moment) -> Table:
    times = (one.fields["arrived_us"] / S for one in moment.notes("impersonated", "locked_out"))
    rows = tuple((str(number), f"{time:.1f} s") for number, time in enumerate(times, 1))
    return Table(
        title="Mallory's requests",
        columns=("Request", "At the gateway"),
        rows=rows,
        diagram=Timeline(at=1),
    )


def readable(moment: Moment) -> Measured:
    passed = [n for n, one in enumerate(moment.notes("fetched"), 1) if one.fields["readable"]]
    which = ", ".join(map(str, passed)) or "none"
    return Measured(
        value=str(len(passed)),
        why=f"The requests that pass the CORS check: {which}.",
        mistakes=tuple(mistakes.explain_readable(moment)),
    )


def show_fetches(moment: Moment) -> Table:
    rows = tuple(
        (str(number), shop.PAGES[one.fields["page"]], "yes" if one.fields["cookies"] else "no")
        for number, one in enumerate(moment.notes("fetched"), 1)
    )
    columns = ("Request", "Origin of the page", "With credentials")
    return Table(title=f"Scripts that call {shop.API}", columns=columns, rows=rows)


def show_cors(moment: Moment) -> Table:
    allowed = {
        "none": "is never sent",
        "wildcard": "*",
        "reflect": "the origin of the request",
        "allowlist": f"{shop.PAGES['shop']}, if that is the origin",
    }[moment.simulation.parameters["cors"]]
    rows = (("Access-Control-Allow-Origin", allowed), ("Access-Control-Allow-Credentials", "true"))
    return Table(title="What the API responds with", columns=("Header", "Value"), rows=rows)


MEASURES = (
    Measure(
        "accepted",
        "How many of Mallory's requests are accepted after the revocation?",
        "number",
        accepted,
    ),
    Measure("readable", "How many of the responses may the scripts read?", "number", readable),
)
GIVENS = (
    Given("login", "The stolen login", show_login),
    Given("attempts", "Mallory's requests", show_attempts),
    Given("fetches", "What the scripts request", show_fetches),
    Given("cors", "The API's CORS headers", show_cors),
)
