"""Django's middleware for the content security policy, with another default in the admin."""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.middleware.csp import ContentSecurityPolicyMiddleware


class ContentPolicy(ContentSecurityPolicyMiddleware):
    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        if request.path_info.startswith("/admin/"):
            # A view's `csp_override` has set this already.
            vars(response).setdefault("_csp_config", settings.ADMIN_CSP)
        return super().process_response(request, response)
