"""Personal tokens, with which a command line hands in code. Only `remote` accepts them.

A token is shown once, and the site keeps only its hash. Like a session, it ends when the password
changes, the account is switched off, or the school's login becomes required.
"""

from collections.abc import Collection, Iterable

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.accounts.models import User
from academy.accounts.policy import hash_credentials
from academy.classes import codes
from academy.exercises.models import Token
from academy.judging.requests import lock_user
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

PREFIX = "academy_"  # by which logs mask it, and scanners for secrets find it
TOKENS_MAX = 10  # of one user
NAME_LENGTH_MAX = 60


def list_valid(user: User) -> QuerySet[Token]:
    return Token.objects.filter(user=user, session_hash=hash_credentials(user))


def list_digests(users: Collection[int]) -> Iterable[tuple[int, str]]:
    """For `endings.SENDERS`: a submission waits under the hash of its token."""
    return Token.objects.filter(user__in=users).values_list("user", "digest")


@transaction.atomic
def create(user: User, name: str, *, reads_practice: bool = False) -> str:
    """The secret of a new token. Raises Refused."""
    if user.is_guest:
        raise Refused("A guest cannot have a token. Sign up first.")
    lock_user(user.pk)
    Token.objects.filter(user=user).exclude(pk__in=list_valid(user)).delete()
    if list_valid(user).count() >= TOKENS_MAX:
        raise Refused(f"You have {TOKENS_MAX} tokens, which is the limit. Revoke one first.")
    secret = PREFIX + codes.new_token()
    Token.objects.create(
        user=user,
        name=" ".join(name.split())[:NAME_LENGTH_MAX] or "Token",
        reads_practice=reads_practice,
        digest=codes.token_hash(secret),
        session_hash=hash_credentials(user),
    )
    return secret


def find(request: HttpRequest) -> Token | None:
    """The valid token in the header `Authorization`."""
    scheme, _, secret = request.headers.get("Authorization", "").partition(" ")
    if scheme.lower() != "bearer" or not secret.isascii():
        return None
    active = Token.objects.select_related("user").filter(user__is_active=True)
    token = active.filter(digest=codes.token_hash(secret.strip())).first()
    return token if token and token.session_hash == hash_credentials(token.user) else None


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: LoggedInRequest) -> HttpResponse:
    """A new secret is in this one response, since a redirect would have to store it."""
    secret = refusal = ""
    if request.method == "POST":
        try:
            name, reads = request.POST.get("name", ""), "reads_practice" in request.POST
            secret = create(request.user, name, reads_practice=reads)
        except Refused as refused:
            refusal = str(refused)
    context = {"tokens": list_valid(request.user), "secret": secret, "refusal": refusal}
    return render(request, "exercises/tokens.html", context, status=422 if refusal else 200)


@login_required
@require_POST
def revoke(request: LoggedInRequest, pk: int) -> HttpResponse:
    token = get_object_or_404(Token, pk=pk, user=request.user.pk)
    token.delete()
    messages.success(request, f"“{token.name}” no longer works.")
    return redirect("exercises:tokens")
