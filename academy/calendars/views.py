from datetime import UTC, timedelta

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.http.request import split_domain_port
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.brand.memory import get_site_name
from academy.calendars import deadlines
from academy.calendars.models import Feed
from academy.classes import codes
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path, find_path
from labs import clock
from labs.users import LoggedInRequest

REFRESH = timedelta(hours=1)  # a wish, which many applications ignore
UTC_ZONE = """BEGIN:VTIMEZONE
TZID:UTC
BEGIN:STANDARD
DTSTART:19700101T000000
TZOFFSETFROM:+0000
TZOFFSETTO:+0000
END:STANDARD
END:VTIMEZONE
"""


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def calendar(request: LoggedInRequest) -> HttpResponse:
    """What is overdue, the coming deadlines, and the address of their feed."""
    user = request.user
    if request.method == "POST":
        if request.POST.get("do") == "off":
            Feed.objects.filter(user=user).delete()
            messages.success(request, "The address no longer works.")
        elif not user.is_guest:
            Feed.objects.update_or_create(user=user, defaults={"token": codes.new_token()})
        return redirect("calendars:calendar")
    own, now = Feed.objects.filter(user=user).first(), clock.now()
    address = request.build_absolute_uri(reverse("calendars:feed", args=[own.token])) if own else ""
    agendas = list_agendas(find_path(request))
    events = deadlines.list_events(agendas)
    page = {
        "overdue": [agenda for agenda in agendas if agenda.overdue],
        "deadlines": [one for one in events if (one.ends_at or one.at) > now],
        "address": address,
        "webcal": f"webcal:{address.partition(':')[2]}",
    }
    return render(request, "calendars/calendar.html", page)


@never_cache
@require_safe
def feed(request: HttpRequest, token: str) -> HttpResponse:
    import icalendar  # takes a tenth of a second, which the site's start need not pay

    user = get_object_or_404(Feed, token=token, user__is_active=True).user
    host = split_domain_port(request.get_host())[0]
    result = icalendar.Calendar()
    result.add("prodid", "-//Academy//Deadlines//EN")
    result.add("version", "2.0")
    result.add("x-wr-calname", f"{get_site_name()} deadlines")
    result.add("refresh-interval", icalendar.vDuration(REFRESH), {"VALUE": "DURATION"})
    for deadline in deadlines.list_events(list_agendas(Path(user))):
        event, address = icalendar.Event(), request.build_absolute_uri(deadline.path)
        event.add("uid", f"{deadline.key}@{host}")
        event.add("dtstamp", clock.now())
        event.add("dtstart", deadline.at.astimezone(UTC))
        if deadline.ends_at:
            event.add("dtend", deadline.ends_at.astimezone(UTC))
        event.add("summary", f"{deadline.title} ({deadline.school_class})")
        event.add("description", "\n".join([*deadline.list_parts(), address]))
        event.add("url", address)
        event.add("transp", "OPAQUE" if deadline.ends_at else "TRANSPARENT")
        result.add_component(event)
    if not result.subcomponents:  # RFC 5545, 3.6 asks for one, and no calendar shows a time zone
        result.add_component(icalendar.Timezone.from_ical(UTC_ZONE))
    return HttpResponse(result.to_ical(), content_type="text/calendar; charset=utf-8")
