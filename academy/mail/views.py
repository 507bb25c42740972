from collections import Counter

from allauth.account.models import EmailAddress
from allauth.core.ratelimit import consume_or_429
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.accounts import clear_text
from academy.audit.models import record
from academy.classes.gates import require_instructor_of_open_class, require_member_or_admin
from academy.form_drafts import store as form_drafts
from academy.formats.plurals import counted
from academy.mail import mailings, outbox
from academy.mail.forms import AnnouncementForm, PreferencesForm
from academy.mail.models import Announcement, Message, Preferences, Recipient
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

ANNOUNCEMENTS_PER_PAGE = 20


def require_server() -> None:
    if not outbox.is_on():
        raise Http404("This site sends no mail.")


@require_POST
def reset(request: HttpRequest) -> HttpResponse:
    """The answer is the same whether or not there is such an account."""
    require_server()
    if refusal := consume_or_429(request, action="mail_reset"):
        return refusal
    mailings.send_resets(request.POST.get("account", "").strip()[:254])
    messages.success(
        request,
        "If that account has an address and a password, a link is on its way. If nothing arrives "
        "in a few minutes, look in your spam folder or ask your instructor for a link.",
    )
    return redirect("account_login")


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def preferences(request: LoggedInRequest) -> HttpResponse:
    require_server()
    user = request.user
    if user.is_guest:
        return redirect("account_signup")
    own = Preferences.objects.filter(user=user).first() or Preferences()
    initial = {"email": user.email, "receipts": own.receipts, "announcements": own.announcements}
    form = PreferencesForm(
        user, request.POST if request.method == "POST" else None, initial=initial
    )
    if clear_text.bars_password(request, user):
        form.lock_address()
    if not form.is_valid():
        return render(request, "mail/preferences.html", {"form": form})
    with transaction.atomic():
        wishes = {name: form.cleaned_data[name] for name in ("receipts", "announcements")}
        Preferences.objects.update_or_create(user=user, defaults=wishes)
        if form.cleaned_data["email"] != user.email:
            user.email = form.cleaned_data["email"]
            user.save(update_fields=["email"])
            EmailAddress.objects.filter(user=user).delete()  # allauth's copy of the old one
            record(user, "changed their email address")
    messages.success(request, "Your mail settings are saved.")
    return redirect("mail:preferences")


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def invitations(request: HttpRequest, pk: int) -> HttpResponse:
    require_server()
    found = require_instructor_of_open_class(request, pk)
    if request.method == "POST":
        count = mailings.send_invitations(found, request.POST.get("invitation", ""))
        messages.success(request, f"{counted(count, 'invitation is', 'invitations are')} queued.")
        return redirect("mail:invitations", pk)
    rows = mailings.invitations(found)
    page = {"class": found, "rows": rows, "unsent": sum(last is None for _, last in rows)}
    return render(request, "mail/invitations.html", page)


@login_required
@require_POST
def mail_own_link(request: HttpRequest, pk: int) -> HttpResponse:
    require_server()
    lines = require_member_or_admin(request, pk)[0].invitations.exclude(email="")
    for line in lines.filter(used_by__user=request.user.pk, is_guessed=True):
        try:
            mailings.send_own_link(line)
        except Refused as refused:
            messages.error(request, str(refused))
        else:
            messages.success(request, "The link is on its way to the address on the roster.")
    return redirect("classes:class", pk)


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def announcements(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Every member reads theirs here. Instructors write them, and see what became of the mails.
    A site without a mail server has the page only for messages to single students.
    """
    found, may = require_member_or_admin(request, pk)
    own = Recipient.objects.filter(user=request.user.pk, announcement__school_class=found)
    everything = Announcement.objects.filter(school_class=found).select_related("author")
    if not may.manage:
        everything = everything.filter(
            Q(is_to_everybody=True) | Q(pk__in=own.values("announcement"))
        )
    if request.method == "POST" or not everything.filter(is_to_everybody=False).exists():
        require_server()
    own.filter(read_at=None).update(read_at=timezone.now())
    draft_key = f"announcement:{found.pk}"
    form = AnnouncementForm(request.POST if request.method == "POST" else None)
    if form.is_bound and require_instructor_of_open_class(request, pk) and form.is_valid():
        try:
            count = mailings.announce(found, request.user, **form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            form_drafts.finish(request, draft_key)
            messages.success(request, f"It is being mailed to {counted(count, 'member')}.")
            return redirect("mail:announcements", pk)
    shown = Paginator(everything, ANNOUNCEMENTS_PER_PAGE).get_page(request.GET.get("page"))
    keys = [str(one.pk) for one in shown] if may.manage else []
    mails = Message.objects.filter(kind=Message.Kind.ANNOUNCEMENT, about__in=keys)
    counts = Counter(mails.values_list("about", "state"))
    problems: dict[str, list[tuple[str, str]]] = {}
    for mail in mails.exclude(answer="").select_related("user").order_by("pk"):
        assert mail.user
        problems.setdefault(mail.about, []).append((found.name_of(mail.user), mail.answer))
    recipients: dict[int, list[str]] = {}
    for to in Recipient.objects.filter(announcement__in=[int(key) for key in keys]).select_related(
        "user"
    ):
        recipients.setdefault(to.announcement_id, []).append(found.name_of(to.user))
    rows = [
        {
            "announcement": one,
            "author": found.name_of(one.author) if one.author else "",
            "counts": [
                f"{counts[str(one.pk), state]} {words}"
                for state, words in Message.State.choices
                if counts[str(one.pk), state]
            ],
            "recipients": sorted(recipients.get(one.pk, [])),
            "problems": problems.get(str(one.pk), []),
        }
        for one in shown
    ]
    page = {"class": found, "may": may, "form": form, "rows": rows, "shown": shown}
    page |= {"draft_key": draft_key, "is_mailed": outbox.is_on()}
    return render(request, "mail/announcements.html", page)
