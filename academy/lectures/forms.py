"""The choice of what to present."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.timesince import timesince

from labs.models import Run
from labs.runs import known_labs
from labs.studio.incidents.files import load_library

RUNS_MAX = 30  # of those without a name


class PresentForm(forms.Form):
    what = forms.ChoiceField(
        label="Run or scenario",
        error_messages=dict.fromkeys(
            ("required", "invalid_choice"), "Choose one of the runs or scenarios in the list."
        ),
    )

    def __init__(self, user: Any, data: Any = None) -> None:
        super().__init__(data)
        labs = {lab.slug: lab for lab in known_labs.listed()}
        own = Run.objects.filter(owner=user, lab__in=labs, share_key=None).order_by("-used_at")
        own = own.exclude(origin=Run.Origin.RECORDED)
        self.runs = {
            str(run.pk): run for run in (*own.exclude(name=""), *own.filter(name="")[:RUNS_MAX])
        }
        played = [
            (key, f"{run.name or labs[run.lab].title}, played {timesince(run.used_at)} ago")
            for key, run in self.runs.items()
        ]
        scenarios = [
            (lab.title, [(f"{slug}/{one.name}", one.title) for one in lab.scenarios])
            for slug, lab in labs.items()
        ]
        incidents = [(f"/{slug}", one.title) for slug, one in load_library().items()]
        scenarios.append(("Incidents on call", incidents))
        field: Any = self.fields["what"]
        field.choices = [("", "Choose…"), *([("Your runs", played)] if played else []), *scenarios]

    def clean_what(self) -> Run | tuple[str, str] | str:
        slug, _, scenario = self.cleaned_data["what"].partition("/")
        return self.runs.get(slug, (slug, scenario)) if slug else str(scenario)
