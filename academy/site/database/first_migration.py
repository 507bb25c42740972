"""A faster way to migrate an empty database, for a first start, a restore and the tests.

After each operation, Django builds the classes of all related models again, and here nearly all
models are related through the user. Most operations read only the class of their own model, so
this module rebuilds the others only before an operation that may read them. That takes the CPU
time from 10 s to 3 s, and `tests/launch/test_first_migration.py` compares both results.

The upgrade of a database that has tables always takes the plain way.
"""

from typing import Any

from django.db import migrations
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState

FIRST_STEP = ("contenttypes", "0001_initial", False)  # forwards
ON_ONE_MODEL = (
    migrations.CreateModel,
    migrations.AddField,
    migrations.AddIndex,
    migrations.AddConstraint,
    migrations.RemoveIndex,
    migrations.RemoveConstraint,
)


class OnOneModel(Operation):
    """Runs an operation, and rebuilds only the class of the model that it changes."""

    def __init__(self, operation: Any) -> None:
        self.operation = operation

    def state_forwards(self, app_label: str, state: Any) -> None:
        apps = state.apps
        del state.apps  # a state without classes rebuilds none
        self.operation.state_forwards(app_label, state)
        state.apps = apps
        name = getattr(self.operation, "model_name_lower", None) or self.operation.name_lower
        apps.unregister_model(app_label, name)
        apps.render_multiple([state.models[app_label, name]])
        state.is_delayed = True

    def database_forwards(self, *arguments: Any, **named: Any) -> None:
        self.operation.database_forwards(*arguments, **named)


class RebuildModels(Operation):
    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        state.clear_delayed_apps_cache()
        state.is_delayed = False
        _ = state.apps

    def database_forwards(self, *arguments: Any, **named: Any) -> None:
        """The database stays as it is."""


def speed_up_plan(plan: list[tuple[migrations.Migration, bool]], **signal: Any) -> None:
    """Wraps the operations of a plan that begins with an empty database. Receives `pre_migrate`."""
    if FIRST_STEP in {(one.app_label, one.name, is_backwards) for one, is_backwards in plan}:
        for migration, _ in plan:
            operations = [new for old in migration.operations for new in wrap(old)]
            migration.operations = operations  # type: ignore[misc]


def wrap(operation: Operation) -> list[Operation]:
    if changes_one_model(operation):
        return [OnOneModel(operation)]
    if type(operation) is migrations.RunSQL and not operation.state_operations:
        return [operation]
    return [RebuildModels(), operation]


def changes_one_model(operation: Operation) -> bool:
    if type(operation) is migrations.AlterField:  # other tables can refer only to a unique field
        return not (operation.field.unique or operation.field.many_to_many)
    return type(operation) in ON_ONE_MODEL
