"""The shop's forms, whose schemas the gateway and the order service can both check."""

from labs.catalog.access.messages import Request
from labs.catalog.access.shop import DELIVERY, PRICE, ROLE, SALE

# Path -> the fields of its form, the record that it writes, the field for that, and its default.
FORMS = {
    "/tickets": (("concert",), SALE, "price", str(PRICE)),
    "/register": (("name",), ROLE, "role", "customer"),
    "/delivery": (("to",), DELIVERY, "to", ""),
}


def unknown_field(request: Request) -> str:
    if request.path not in FORMS:
        return ""
    known = (*FORMS[request.path][0], "csrf")
    return next((name for name in request.fields if name not in known), "")
