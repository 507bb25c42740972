"""Takes the steps of one action as a browser and the workers would, with a row for each step."""

from typing import Any

from bs4 import BeautifulSoup, Tag
from django.contrib import messages
from django.db import connection
from django.db.models import Max

from academy.accounts.models import User
from academy.jobs import worker
from academy.jobs.models import Job
from academy.jobs.queue import KINDS
from academy.operations.bench.survey.probe import Probe, Row, log_in, measure

BACKGROUND = ("papers", "variants", "mail")  # kinds of jobs for which nobody waits
type Fields = dict[str, Any]


class ActionFailed(Exception):
    """The site did not do what the step asked for, so its cost would mean nothing."""


class Performer:
    """Works in a transaction that is rolled back, so it runs the action's jobs itself."""

    def __init__(self, probe: Probe, user: User) -> None:
        self.probe, self.client = probe, log_in(user)
        self.rows: dict[str, Row] = {}
        self.last_job = Job.objects.aggregate(pk=Max("pk", default=0))["pk"]

    def switch_user(self, user: User) -> None:
        self.client = log_in(user)

    def request(self, step: str, method: str, path: str, fields: Fields | None = None) -> Any:
        self.rows[step], response = self.probe.send(self.client, method, path, fields)
        said = messages.get_messages(response.wsgi_request)
        errors = [str(message) for message in said if message.level == messages.ERROR]
        if response.status_code >= 400 or errors:
            raise ActionFailed(f"{step}: {response.status_code} {' '.join(errors)}")
        return response

    def submit(self, step: str, path: str, fields: Fields | None = None) -> Any:
        """Posts a form, confirms the review of its changes to grades, and runs its jobs."""
        response = self.request(step, "post", path, fields)
        if b" data-review>" in response.body:
            review = read_form(response, "reviewed")
            response = self.request(f"{step}, confirmed", "post", path, review)
        if response.status_code == 200 and response["Content-Type"].startswith("text/html"):
            raise ActionFailed(f"{step}: the site showed a page instead of a result")
        self.run_jobs(f"{step}, in the worker")
        return response

    def run_jobs(self, step: str) -> None:
        kinds = [kind for name, kind in KINDS.items() if name not in BACKGROUND]
        due = worker.due(kinds).filter(pk__gt=self.last_job, tries=0)
        if due.exists():
            with measure() as self.rows[step]:
                while worker.run_next(due):
                    connection.check_constraints()  # as the job's commit would
        if failed := Job.objects.filter(pk__gt=self.last_job, tries__gt=0, claim=None).first():
            raise ActionFailed(f"{step}: the job {failed} failed")

    def open_form(self, path: str, field: str) -> Fields:
        """Is not measured, because every page has its own row."""
        return read_form(self.probe.send(self.client, "get", path)[1], field)


def read_form(response: Any, field: str) -> Fields:
    """Returns the fields that a browser would send for the first form that has this one."""
    control = BeautifulSoup(response.content, "html.parser").select_one(f'form [name="{field}"]')
    form = control and control.find_parent("form")
    if not form:
        raise ActionFailed(f"{response.wsgi_request.path} has no form with the field {field}")
    fields: Fields = {}
    for control in form.select(":is(input, select, textarea)[name]:not([disabled])"):
        if values := read_control(control):
            fields.setdefault(str(control["name"]), []).extend(values)
    return fields


def read_control(control: Tag) -> list[str]:
    if control.name == "textarea":
        return [control.get_text().removeprefix("\n")]
    if control.name == "select":
        chosen = control.select("option[selected]")
        if not (chosen or control.has_attr("multiple")):
            chosen = control.select("option", limit=1)
        return [str(option.get("value", "")) for option in chosen]
    if control.get("type") in ("radio", "checkbox"):
        return [str(control.get("value", "on"))] if control.has_attr("checked") else []
    return [] if control.get("type") in ("submit", "file") else [str(control.get("value", ""))]
