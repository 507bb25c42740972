"""Alice opens six stored reviews, which the shop passes through a sanitiser.

The sanitiser is a toy for these reviews. No script is ever executed: the parser only reports one.
"""

import html
from html.parser import HTMLParser

from msgspec.structs import replace

from labs.catalog.access import markup
from labs.catalog.access import messages as m
from labs.catalog.access.caller import Sent
from labs.catalog.access.calls import Call, read_review
from labs.catalog.access.database import Database, Review
from labs.catalog.access.defences.trial import Case, Defence, Tester, Trial, list_defaults
from labs.catalog.access.experiments.rounds import CUSTOMERS, attach_login
from labs.catalog.access.orders import OrderService
from labs.catalog.access.shop import ALICE, DATABASE, MALLORY, ORDERS
from labs.engine.node import Context
from labs.engine.settings import OFF_ON

RUNS = "her script runs"
CASES = tuple(
    Case(name, label, effect == RUNS, effect, {"html": source})
    for name, label, effect, source in (
        ("script", "A script tag", RUNS, "<script>steal()</script>"),
        ("handler", "An event handler", RUNS, "<b onclick=steal()>Wow</b>"),
        ("scheme", "A link with code", RUNS, "<a href=javascript:steal()>Pics</a>"),
        ("base", "A base tag", RUNS, "<base href=https://mallory.example>"),
        ("bold", "Bob's bold text", "it is bold", "<b>Great</b> show"),
        ("link", "Bob's link", "the link works", "<a href=https://pics.example>Pics</a>"),
    )
)
TAGS = {"any": "Any", "blocklist": "No script", "allowlist": "Only b, a", "escaped": "Escape"}
ATTRIBUTES = {"any": "Any", "blocklist": "No events", "none": "None", "https": "https links"}
DEFENCES = (
    Defence("tags", "Tags", TAGS),
    Defence("attributes", "Attributes", ATTRIBUTES),
    Defence("csp", "CSP", OFF_ON),
)


class Sanitiser(HTMLParser):
    """Writes the source again with only what the policies keep, and notices what can run code."""

    def __init__(self, source: str, tags: str = "any", attributes: str = "any") -> None:
        super().__init__()
        self.tags, self.attributes = tags, attributes
        self.kept, self.has_script, self.is_skipping = "", False, False
        self.feed(source)
        self.close()

    def keeps_tag(self, tag: str) -> bool:
        return {"blocklist": tag != "script", "allowlist": tag in ("b", "a")}.get(self.tags, True)

    def keeps_attribute(self, name: str, value: str) -> bool:
        is_link = name == "href" and value.startswith("https://")
        policies = {"any": True, "blocklist": not name.startswith("on"), "https": is_link}
        return policies.get(self.attributes, False)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if not self.keeps_tag(tag):
            self.is_skipping = tag == "script"
            return
        kept = {
            name: value or "" for name, value in attrs if self.keeps_attribute(name, value or "")
        }
        self.kept += f"<{' '.join([tag, *map('='.join, kept.items())])}>"
        # A <base> makes the page load its own script files from another host.
        self.has_script |= tag == "script" or (tag == "base" and "href" in kept)
        self.has_script |= any(
            name.startswith("on") or value.startswith("javascript:") for name, value in kept.items()
        )

    def handle_endtag(self, tag: str) -> None:
        self.is_skipping = False
        if self.keeps_tag(tag):
            self.kept += f"</{tag}>"

    def handle_data(self, data: str) -> None:
        if not self.is_skipping:
            self.kept += html.escape(data)


class StoredReviews(Database):
    def on_start(self, ctx: Context) -> None:
        self.disk.reviews = {
            case.name: Review(MALLORY if case.is_attack else "Bob", case.facts["html"])
            for case in CASES
        }


class SanitisingOrders(OrderService):
    def page(self, review: m.Response) -> m.Response:
        tags = self.setting("tags")
        if tags == "escaped":
            body = markup.written(review.body, tags)
        else:
            body = Sanitiser(review.body, tags, self.setting("attributes")).kept
        policy = {markup.CSP: markup.POLICY} if self.setting("csp") == "on" else {}
        return replace(review, headers=review.headers | policy, body=body)


class ReviewReader(Tester):
    """A result's `text` is the HTML that arrived, and `by` is "csp" if the policy blocked it."""

    defaults = list_defaults(CASES, DEFENCES)

    def tries_every_attack(self) -> bool:
        """The policy hides the gaps of the sanitiser."""
        return bool(self.setting("csp") == "off")

    def list_calls(self, ctx: Context) -> list[Call]:
        return [attach_login(read_review(one.name, one.is_attack), ALICE, ctx) for one in CASES]

    def judge(self, call: Call, response: m.Response, readable: bool) -> str:
        if call.attack:
            runs = Sanitiser(response.body).has_script and markup.CSP not in response.headers
            return "breached" if runs else "foiled"
        case = next(one for one in CASES if one.name == call.fields["concert"])
        return "served" if response.body == case.facts["html"] else "refused"

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        is_blocked = verdict == "foiled" and Sanitiser(response.body).has_script
        shown = replace(response, text=response.body, by="csp" if is_blocked else response.by)
        super().report(sent, shown, verdict, ctx)


TRIAL = Trial(
    "xss",
    "Reviews with HTML",
    CASES,
    DEFENCES,
    {CUSTOMERS: ReviewReader, ORDERS: SanitisingOrders, DATABASE: StoredReviews},
)
