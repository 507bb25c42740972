"""The URLs of profile pictures, the simulation's DNS, and the shop's check before it fetches one.

A fetch is a message to another simulated node. Nothing is resolved or requested for real.
"""

from urllib.parse import urlsplit

PICTURES = {
    "picture": "https://pics.example/alice.png",
    "internal": "http://invoices.internal/token",
    "alias": "http://cat.mallory.example/token",
    "redirect": "https://pics.example/go?to=invoices.internal/token",
}
DNS = {
    "pics.example": "203.0.113.5",
    "cdn.example": "203.0.113.9",
    "alice.example": "198.51.100.4",
    "invoices.internal": "10.0.2.7",
    "cat.mallory.example": "10.0.2.7",  # she owns the domain, so she chooses its address
}
ALLOWED_HOSTS = ("pics.example",)


def host_of(url: str) -> str:
    return urlsplit(url).hostname or ""


def is_internal(url: str) -> bool:
    return DNS[host_of(url)].startswith("10.")


def objection(url: str, check: str) -> str:
    """Why the shop refuses this URL, if it does. Both lists see only the host's name."""
    host = host_of(url)
    if check == "allowlist" and host not in ALLOWED_HOSTS:
        return "host is not on the allowlist"
    if check == "blocklist" and host.endswith(".internal"):
        return "host is on the blocklist"
    if check == "address" and is_internal(url):
        return "host has a private address"
    return ""


def resolved(url: str) -> str:
    return f"{host_of(url)} = {DNS[host_of(url)]}"
