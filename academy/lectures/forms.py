"""The choice of what to present."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.utils.timesince import timesince

from academy.accounts.models import User
from academy.lectures.presenting import Choice
from labs.engine.definition import Lab
from labs.models import Run
from labs.runs import known_labs
from labs.studio.incidents.files import load_library
from lessons.content.blocks import FigureChoice, LabBlock

RUNS_MAX = 30  # of those without a name
UNKNOWN = "Choose a figure in the gallery, or a run or an incident in the list."


class PresentForm(forms.Form):
    """Its list has runs and incidents. The gallery posts "lab#figure", or "lab/" for free play, and
    "lab/scenario" is accepted too.
    """

    what = forms.CharField(
        label="Run or incident", widget=forms.Select, error_messages={"required": UNKNOWN}
    )

    def __init__(self, user: User, data: Any = None) -> None:
        super().__init__(data)
        self.labs = labs = {lab.slug: lab for lab in known_labs.listed()}
        own = Run.objects.filter(owner=user, lab__in=labs, share_key=None).order_by("-used_at")
        own = own.exclude(origin=Run.Origin.RECORDED)
        self.runs = {
            str(run.pk): run for run in (*own.exclude(name=""), *own.filter(name="")[:RUNS_MAX])
        }
        played = [
            (key, f"{run.name or labs[run.lab].title}, played {timesince(run.used_at)} ago")
            for key, run in self.runs.items()
        ]
        incidents = [(f"/{slug}", one.title) for slug, one in load_library().items()]
        groups = [("Your runs", played), ("Incidents on call", incidents)]
        widget: Any = self.fields["what"].widget
        widget.choices = [("", "Choose…"), *(group for group in groups if group[1])]

    def clean_what(self) -> Choice:
        choices: dict[str, Choice] = {**self.runs, **{f"/{slug}": slug for slug in load_library()}}
        for lab in self.labs.values():
            choices.update(list_lab_choices(lab))
        if self.cleaned_data["what"] not in choices:
            raise forms.ValidationError(UNKNOWN)
        return choices[self.cleaned_data["what"]]


def list_lab_choices(lab: Lab) -> Iterator[tuple[str, Choice]]:
    slug = lab.slug
    yield f"{slug}/", (slug, lab.scenario(lab.free_play.scenario if lab.free_play else None).name)
    for scenario in lab.scenarios:
        yield f"{slug}/{scenario.name}", (slug, scenario.name)
    for figure in lab.figures:
        view = FigureChoice(name=figure.name)
        block = LabBlock(line=0, lab=slug, name=slug, scenario=None, parameters={}, view=view)
        yield f"{slug}#{figure.name}", block
