"""What may stand in no log: one-time links, share keys, codes of classes, passwords, cookies,
calendar addresses, personal tokens, and the tokens of LTI and single sign-on.

Whoever holds such an address may do what it stands for, so its secret part is replaced wherever
text goes to a log or a terminal: also where the address is part of another one
(`?next=%2Fshared%2F...`). This is the one place that knows the secrets.
"""

import re

MASK = "***"
# What stands before a secret: parts of a path, and names in a query.
# `tests/launch/test_logs.py` compares them with all addresses of the site.
PATHS = (
    "accounts/link/",
    r"accounts/reset/[\w-]+/",
    "classes/invited/",
    "shared/",
    "calendar/feed/",
    "lti/register/",
)
QUERIES = "key|code|(?:[a-z]+_)?token|password|state|login_hint|lti_message_hint"
COOKIES = r"sessionid|csrftoken|lti_ticket|lti_[0-9a-f]{16}"
SLASH = r"(?:/|%(?:25)*2F)"  # in an address, and in one that is part of another
BEGIN = r"(?:[?&]|%(?:25)*(?:3F|26))"  # of a name in a query, in the same two cases

paths = "|".join(path.replace("/", SLASH) for path in PATHS)
MASKS = (
    re.compile(rf"({SLASH}(?:{paths}))[\w.~:-]+", re.IGNORECASE),
    re.compile(rf"({BEGIN}(?:{QUERIES})(?:=|%(?:25)*3D))[^\s&\"'%]+", re.IGNORECASE),
    re.compile(rf"\b((?:{COOKIES})=)[^\s;\"']+"),
    re.compile(r"(\w://[^\s/:@]*:)[^\s@]+(?=@)"),  # user:password@ of a server's address
    re.compile(r"\b(academy_)[\w-]{32}(?![\w-])"),  # a personal token
    re.compile(r"^(DETAIL: ).*", re.MULTILINE),  # PostgreSQL shows all of a row that it refuses
)


def masked(text: str) -> str:
    for mask in MASKS:
        text = mask.sub(rf"\g<1>{MASK}", text)
    return text
