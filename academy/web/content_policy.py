"""The content security policy, with the two exceptions that the admin needs."""

from csp.constants import NONCE, NONE, SELF, UNSAFE_EVAL, UNSAFE_INLINE
from csp.middleware import CSPMiddleware, PolicyParts
from django.http import HttpRequest, HttpResponseBase

IN_ADMIN = {
    # The skin uses Alpine.js, which compiles the expressions in its attributes.
    "script-src": [SELF, UNSAFE_EVAL],
    "style-src": [SELF, NONCE],
    # Alpine.js sets such attributes, and pasted documents carry their formatting in them.
    "style-src-attr": [UNSAFE_INLINE],
    "base-uri": [NONE],
}


class ContentPolicy(CSPMiddleware):
    def get_policy_parts(
        self, request: HttpRequest, response: HttpResponseBase, report_only: bool = False
    ) -> PolicyParts:
        parts = super().get_policy_parts(request, response, report_only)
        if request.path_info.startswith("/admin/") and not report_only:
            parts.replace = {**IN_ADMIN, **(parts.replace or {})}
        return parts
