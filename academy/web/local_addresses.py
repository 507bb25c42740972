from django.utils.http import url_has_allowed_host_and_scheme


def keep_local(address: str) -> str:
    """Returns the address if it is a path on this site and so safe to redirect to, or else ""."""
    is_local = address.startswith("/") and url_has_allowed_host_and_scheme(address, None)
    return address if is_local else ""
