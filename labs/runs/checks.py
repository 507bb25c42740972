"""The checks before a run is created or changed. Each raises `RunRequestRefused` with a text for
the student.
"""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django.utils import timezone

from labs.catalog import slugs
from labs.engine.definition import Lab, Scenario
from labs.engine.errors import LabError, ParameterError
from labs.models import Run
from labs.runs import faults
from labs.runs.known_labs import find, has, is_computable, is_real
from labs.runs.versions import CODE_GONE, Versioned, code_of
from labs.users import User

RUNS_PER_HOUR_MAX = 120
RUNS_MAX = 500  # of one user
SEED_MAX = 2**31 - 1


class RunRequestRefused(LabError):
    """A request to create, change or play a run that is not carried out.

    `code` is one of `labs.live.replies`; the text
    says why and what to do.
    """

    def __init__(self, code: str, text: str, revision: int | None = None) -> None:
        super().__init__(text)
        self.code, self.text, self.revision = code, text, revision


def whole_number(name: str, value: Any, least: int, most: int) -> int:
    """The value. Raises RunRequestRefused for anything but a whole number within these bounds."""
    if isinstance(value, bool) or not isinstance(value, int) or not least <= value <= most:
        raise RunRequestRefused(
            "bad_args",
            f"{name} must be a whole number from {least} to {most}; got {str(value)[:40]!r}.",
        )
    return value


def check_seed(seed: Any) -> int:
    """The seed. Raises RunRequestRefused for anything that is none."""
    return whole_number("The seed", seed, 0, SEED_MAX)


def check_room(user: User) -> None:
    """Raises RunRequestRefused where this user has too many runs, or made too many of late."""
    own = Run.objects.filter(owner=user).exclude(origin=Run.Origin.RECORDED)
    recent = own.filter(created_at__gt=timezone.now() - timedelta(hours=1)).count()
    if recent >= RUNS_PER_HOUR_MAX:
        text = (
            f"You started {recent} runs in the last hour; the limit is {RUNS_PER_HOUR_MAX}. "
            f"Wait a while, or continue one that you have."
        )
        raise RunRequestRefused("limit", text)
    if own.count() >= RUNS_MAX:
        raise RunRequestRefused(
            "limit",
            f"You have {RUNS_MAX} runs, which is the limit. Delete some on the page of your runs, "
            f"then try again.",
        )


def check_computable(run: Run, done: str) -> None:
    """Raises RunRequestRefused for a recording. `done` is for example "shared"."""
    if run.recorded:
        raise RunRequestRefused(
            "unavailable",
            f"This run is a recording. The site cannot compute it again, so it cannot be {done}.",
        )


def lab_of(run: Versioned) -> Lab:
    """The lab in the version that made the run. Raises RunRequestRefused if that code is gone."""
    if lab := code_of(run):
        return lab
    raise RunRequestRefused("unavailable", CODE_GONE)


def resolve(
    slug: str, scenario: str | None, parameters: Mapping[str, Any] | None, recorded: bool = False
) -> tuple[Lab, Scenario, dict[str, Any]]:
    """The lab, the scenario and all parameters. Raises RunRequestRefused where one does not exist
    or is out of bounds. The lab of an exercise exists only for a run that is `recorded`.
    """
    is_known = has if recorded else is_computable
    if not isinstance(slug, str) or not (is_known(slug) or is_real(slug)):
        raise RunRequestRefused(
            "bad_args", f"There is no lab {str(slug)[:40]!r}; there are {', '.join(slugs())}."
        )
    return resolve_in(find(slug), scenario, parameters)


def resolve_in(
    found: Lab, scenario: str | None, parameters: Mapping[str, Any] | None
) -> tuple[Lab, Scenario, dict[str, Any]]:
    """The same in a certain version of a lab."""
    if scenario is not None and not isinstance(scenario, str):
        raise RunRequestRefused("bad_args", "The scenario must be a name.")
    if parameters is not None and not isinstance(parameters, Mapping):
        raise RunRequestRefused("bad_args", "Parameters must be an object of names and values.")
    try:
        chosen = found.scenario(scenario)
        settings = chosen.parameters | dict(parameters or {})
        with faults.contain_setup(found, settings):
            return found, chosen, found.check_parameters(settings)
    except faults.LabFaulty as error:
        raise RunRequestRefused("unavailable", str(error)) from error
    except ParameterError as error:
        raise RunRequestRefused("bad_args", str(error)) from error


def check_action(run: Run, action: str, args: Mapping[str, Any]) -> None:
    """Raises RunRequestRefused where this run's lab has no such action, or not with these
    arguments.
    """
    subject = lab_of(run)
    retired = getattr(subject, "retired_actions", ())  # a lab of an earlier release has none
    if action not in {a.name for a in (*subject.actions, *retired)}:
        raise RunRequestRefused(
            "unknown_action", f"{subject.title} has no action {str(action)[:40]!r}."
        )
    try:
        with faults.contain_setup(subject, run.parameters, action, args, owner_id=run.owner_id):
            subject.check_action(action, args, run.parameters)
    except faults.LabFaulty as error:
        raise RunRequestRefused("unavailable", str(error)) from error
    except ParameterError as error:
        raise RunRequestRefused("bad_args", str(error)) from error
