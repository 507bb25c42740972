from allauth.core.ratelimit import consume_or_429
from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from academy.accounts import recent_login, redirects
from academy.accounts.sso import domains
from academy.accounts.views import step_aside
from labs.users import LoggedInRequest


def require_provider() -> None:
    if not settings.OIDC_ISSUER:
        raise Http404("This site has no single sign-on.")


@never_cache
@require_POST
def login(request: HttpRequest) -> HttpResponse:
    require_provider()
    from academy.accounts.sso import provider

    refusal = consume_or_429(request, action="login")
    process = provider.CONFIRM if "confirm" in request.POST else "login"
    return refusal or provider.begin(request, process, redirects.read_next(request))


@never_cache
@require_GET
def callback(request: HttpRequest) -> HttpResponse:
    require_provider()
    from academy.accounts.sso import provider

    return provider.finish(step_aside(request))


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def connection(request: LoggedInRequest) -> HttpResponse:
    """Connect the school's login to the account that is logged in, or disconnect it."""
    require_provider()
    from academy.accounts.sso import provider

    user = request.user
    if user.is_guest:
        return redirect("account_login")
    identities = domains.select_identities().filter(user=user)
    if request.method != "POST":
        return render(request, "account/sso.html", {"connected": identities.exists()})
    if question := recent_login.ask_for_login(request):
        return question
    if request.POST.get("do") == "connect":
        return provider.begin(request, "connect", redirects.read_next(request))
    if settings.REQUIRE_SCHOOL_LOGIN:
        messages.error(request, "This site requires the school's login, so it stays connected.")
    elif user.has_usable_password():
        identities.delete()
        messages.success(request, f"{settings.OIDC_NAME} no longer opens this account.")
    else:
        messages.error(request, "Set a password first, or you could not log in any more.")
    return redirect("sso")
