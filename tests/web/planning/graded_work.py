"""Reads the status of a class's only assessment from the home page and from Progress."""

from datetime import timedelta

from bs4 import BeautifulSoup
from django.utils import timezone

from academy.planning.models import Plan, Week
from academy.planning.terms import GRADED


def start_plan(school):
    """Its one week is the present one, so the home page lists all of its work."""
    first_day = timezone.now().date() - timedelta(days=3)
    plan = Plan.objects.create(school_class=school, first_day=first_day, route="essentials")
    Week.objects.create(plan=plan, position=0)
    school.memberships.update(progress_notice_at=timezone.now())
    return school


def read_home(client):
    page = BeautifulSoup(client.get("/").text, "html.parser")
    row = page.select_one(".path-card .work-list li")
    chips = [chip.text for chip in row.select(".work-chip") if chip.text not in GRADED]
    words = chips or ["done"] * ("done" in row["class"])
    return ", ".join(words + ["due next"] * bool(page.select(".work-graded li")))


def read_progress(staff, student):
    enrolment = student.memberships.get()
    page = staff.get(f"/classes/{enrolment.school_class_id}/progress/{enrolment.pk}/").text
    return BeautifulSoup(page, "html.parser").select_one(".progress-week li .standing-chip").text
