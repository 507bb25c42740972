"""Fills in the form for exceptions as a browser would, and reads what the site then says."""

from datetime import datetime

from bs4 import BeautifulSoup

from academy.classes.models import Membership


def locate_grant(student, schedule=None):
    where = {"school_class": schedule.school_class} if schedule else {}
    enrolment = Membership.objects.get(user=student, **where)
    query = f"?for={schedule.pk}" if schedule else ""
    return f"/classes/{enrolment.school_class_id}/exceptions/{enrolment.pk}/{query}"


def read_form(staff, address):
    inputs = BeautifulSoup(staff.get(address).text, "html.parser").select("#grant input[name]")
    sent = (one for one in inputs if one.get("type") != "checkbox" or one.has_attr("checked"))
    return {one["name"]: one.get("value", "on" * one.has_attr("checked")) for one in sent}


def send_grant(staff, student, schedule=None, headers=None, **fields):
    address = locate_grant(student, schedule)
    zone = Membership.objects.get(pk=address.split("/")[4]).school_class.zone
    for name, value in fields.items():
        if isinstance(value, datetime):
            fields[name] = f"{value.astimezone(zone):%Y-%m-%dT%H:%M}"
    sent = read_form(staff, address) | {"reason": "Ill."} | fields
    return staff.post(address, sent, follow=True, headers=headers)


def grant(staff, student, schedule=None, **fields):
    """Returns the messages, which say what was done or why it was refused."""
    page = BeautifulSoup(send_grant(staff, student, schedule, **fields).text, "html.parser")
    said = page.select(".messages, #effect .message, #effect .note-box, .errorlist")
    return " ".join(" ".join(one.get_text(" ") for one in said).split())
