"""How the shop writes a review into a page, and what a browser makes of that HTML.

The parser only reports whether the page contains an inline script. No script is ever executed.
"""

import html
import re
from html.parser import HTMLParser

CSP, POLICY = "content-security-policy", "script-src 'self'"
SCRIPT = re.compile(r"<script\b.*?</script>", re.IGNORECASE | re.DOTALL)


def written(review: str, encoding: str) -> str:
    if encoding == "escaped":
        return html.escape(review)
    return SCRIPT.sub("", review) if encoding == "blocklist" else review


def allows_inline(policy: str) -> bool:
    """Inline scripts include event handlers such as `onerror`."""
    return "script-src" not in policy or "'unsafe-inline'" in policy


class Document(HTMLParser):
    def __init__(self, source: str) -> None:
        super().__init__()
        self.text, self.has_script, self.in_script = "", False, False
        self.feed(source)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.in_script = tag == "script"
        self.has_script |= self.in_script or any(name.startswith("on") for name, _ in attrs)

    def handle_endtag(self, tag: str) -> None:
        self.in_script = False

    def handle_data(self, data: str) -> None:
        if not self.in_script:
            self.text += data
