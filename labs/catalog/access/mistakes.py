"""Feedback for the likely wrong predictions about stolen logins and CORS."""

from collections.abc import Sequence

from labs.engine.events import NoteEvent
from labs.engine.measures import Mistakes, Moment


def explain_accepted(moment: Moment, late: Sequence[NoteEvent]) -> Mistakes:
    if moment.simulation.parameters["sessions"] == "jwt":
        yield 0, "The gateway checks a JWT without a lookup, so it never learns of the revocation."
        yield (
            len(late),
            "That is every later request, but the gateway does check the token's expiry.",
        )
    yield len(moment.notes("impersonated")), "That includes requests from before the revocation."
    yield sum(attempt.name == "locked_out" for attempt in late), "That is how many are rejected."


def explain_readable(moment: Moment) -> Mistakes:
    fetches = [note.fields for note in moment.notes("fetched")]
    policy = moment.simulation.parameters["cors"]
    if policy == "wildcard":
        yield len(fetches), "A browser does not accept * for a request with credentials."
        yield (
            sum(fetch["page"] == "shop" for fetch in fetches),
            "That counts the shop's own requests, but * treats all origins alike.",
        )
    elif policy == "allowlist":
        yield (
            sum(not fetch["cookies"] for fetch in fetches),
            "That counts the requests without credentials, which is the rule for *. Here the "
            "origin decides.",
        )
    yield (
        len(fetches),
        "The API answers them all, but the browser hides a response that does not allow the "
        "page's origin.",
    )
    yield 0, "A script may read a response from another origin if the CORS headers allow it."
