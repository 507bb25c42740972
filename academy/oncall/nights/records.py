"""What a student's nights add to the shop's page, the design document and the page to share."""

from dataclasses import replace
from itertools import zip_longest

import msgspec

from academy.oncall.models import Night
from academy.oncall.nights.histories import History
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.documents import summarise
from academy.studio.chapters.shops import Chapter
from academy.studio.limits import surveys
from academy.studio.models import FirstPass
from labs.catalog.studio.design import read_design
from labs.studio.search.faults import KINDS


class Record(msgspec.Struct, frozen=True, kw_only=True):
    """A night whose debrief the student has reached. `number` counts such nights from 1."""

    number: int
    night: Night
    story: str
    changes: list[str]


class Standing(msgspec.Struct, frozen=True, kw_only=True):
    """A shared page stores a copy of it, so only ever add fields, each with a default."""

    slug: str  # of the newest chapter that is passed
    survived: list[str]  # the titles of the nights at the student's own shop
    margin: str  # such as "about 5 times the peak", or empty if it was not measured
    cost_dollars: int
    endings: list[str] = []  # of the nights in `survived`: "repaired", "accepted" or "open"

    @property
    def nights(self) -> list[tuple[str, str]]:
        return list(zip_longest(self.survived, self.endings, fillvalue=""))


def list_records(history: History) -> list[Record]:
    return [
        Record(
            number=number,
            night=night,
            story=KINDS[night.found.kind].story,
            changes=list_repair_steps(night),
        )
        for number, night in enumerate(history.debriefed, 1)
    ]


def list_repair_steps(night: Night) -> list[str]:
    if not night.repair:
        return []
    return summarise(list_changes(read_design(night.drawing), read_design(night.repair)))


def find_repaired(history: History) -> Chapter | None:
    """The newest chapter that is passed, as if its last repair had passed it. None without one."""
    series = history.find_series()
    if series.is_ours or not series.repaired:
        return None
    night = series.repaired[-1]
    passed = FirstPass(slug=night.slug, drawing=night.repair, verdict=night.repair_verdict)
    return replace(series.chapter, passed=passed)


def list_accepted_risks(history: History) -> list[str]:
    """Those of the shop as it stands."""
    series = history.find_series()
    accepted = (night for night in series.nights if night.risk and not series.is_ours)
    return [
        f"{night.found.scenario.title} caused an outage, whose risk is accepted."
        for night in accepted
    ]


def describe_standing(history: History) -> Standing | None:
    """Of the shop as it stands, with its repairs. None before the first pass."""
    newest = find_repaired(history) or history.shop.newest
    if newest is None or newest.passed is None:
        return None
    survived = [night for night in history.debriefed if night.is_survived and not night.is_ours]
    survey = surveys.find_latest(history.user, newest.passed.drawing, newest.brief.slug)
    return Standing(
        slug=newest.brief.slug,
        survived=[night.found.scenario.title for night in survived],
        endings=[
            "repaired" if one.repair else "accepted" if one.risk else "open" for one in survived
        ],
        margin=survey.text if survey else "",
        cost_dollars=newest.passed.verdict.get("cost_dollars") or 0,
    )
