"""The networks from which an exam in a room may be begun."""

from collections.abc import Sequence
from ipaddress import ip_address, ip_network
from typing import Any

from allauth.account.adapter import get_adapter
from django import forms
from django.http import HttpRequest

NETWORKS_MAX = 50


class NetworksField(forms.Field):
    """Cleans to the list that `QuizSchedule.networks` holds."""

    def __init__(self) -> None:
        super().__init__(
            required=False,
            label="School network",
            help_text="Students can begin only from these addresses, such as 192.0.2.0/24. "
            "Separate them with commas, or leave this empty to allow any address.",
        )

    def prepare_value(self, value: Any) -> Any:
        return ", ".join(value) if isinstance(value, list) else value

    def to_python(self, value: Any) -> list[str]:
        words = (self.prepare_value(value) or "").replace(",", " ").split()
        if len(words) > NETWORKS_MAX:
            raise forms.ValidationError(f"Enter at most {NETWORKS_MAX} networks.")
        return [parse_network(word) for word in words]


def parse_network(word: str) -> str:
    try:
        return str(ip_network(word, strict=False))
    except ValueError:
        raise forms.ValidationError(
            f"“{word[:50]}” is not an IP address or a network, such as 192.0.2.0/24."
        ) from None


def read_address(request: HttpRequest) -> str:
    """As for the limits on logins, only trusted proxies may name it."""
    address = ip_address(get_adapter().get_client_ip(request).partition("%")[0])
    return str(getattr(address, "ipv4_mapped", None) or address)


def is_inside(address: str, networks: Sequence[str]) -> bool:
    return not networks or any(ip_address(address) in ip_network(one) for one in networks)
