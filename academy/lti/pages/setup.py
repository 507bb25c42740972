"""What a platform asks for when an administrator registers the site."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from academy.lti.models import origin_of
from academy.lti.pages.frames import ANYWHERE, explains_refusals, framed, tool_addresses
from academy.lti.protocol import keys, registration
from academy.site.refusals import Refused


@require_safe
def keyset(request: HttpRequest) -> HttpResponse:
    return JsonResponse(keys.keyset())


@csrf_exempt  # the link is the secret, and the platform's frame may have no cookies
@require_http_methods(["GET", "POST"])
@explains_refusals
def register(request: HttpRequest, token: str) -> HttpResponse:
    """Opening the link changes nothing. Nobody knows yet which platform's frame it will be in."""
    if not registration.open_link(token).exists():
        raise Refused(registration.NO_SUCH_LINK)
    url = request.GET.get("openid_configuration", "")
    if not origin_of(url):
        raise Refused(
            "This link is for the LMS. Paste it where the LMS asks for the dynamic registration "
            "URL of a tool."
        )
    page: dict[str, object] = {"origin": origin_of(url)}
    if request.method == "POST":
        bearer = request.GET.get("registration_token", "")
        page["platform"] = registration.register(token, url, bearer, tool_addresses(request))
    response = framed(request, "lti/register.html", page, ANYWHERE)
    response["Cross-Origin-Opener-Policy"] = "unsafe-none"  # a popup reports to its opener
    return response
