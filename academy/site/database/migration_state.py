"""Makes a migration that only adds to a model rebuild only that model's class.

Django rebuilds every class that it can reach through foreign keys, and here nearly all models reach
each other through the user. That was three quarters of the time of migrating a new database.

An addition changes no column that another table refers to, so the other classes can stay. The state
is marked as delayed, as after Django's own partial rebuilds, so a data migration still gets fresh
classes. `tests/compatibility/test_squashed_migrations.py` compares the schema with Django's own.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.db.migrations.state import ModelState, ProjectState

ADDITIONS = ("add_model", "add_field", "add_index", "add_constraint")


def install() -> None:
    for name in ADDITIONS:
        setattr(ProjectState, name, rebuild_one_model(getattr(ProjectState, name)))


def rebuild_one_model(add: Callable[..., None]) -> Callable[..., None]:
    @wraps(add)
    def add_and_rebuild(state: Any, *arguments: Any, **options: Any) -> None:
        if "apps" not in vars(state) or not arguments:
            add(state, *arguments, **options)
            return
        apps = vars(state).pop("apps")  # without classes, Django changes only the description
        add(state, *arguments, **options)
        state.apps, state.is_delayed = apps, True
        first = arguments[0]
        key = (
            (first.app_label, first.name_lower) if isinstance(first, ModelState) else arguments[:2]
        )
        state._reload({key, *list_join_tables(apps, *key)})

    return add_and_rebuild


def list_join_tables(apps: Any, app_label: str, model_name: str) -> list[tuple[str, str]]:
    """The models that Django creates along with this one, for its many-to-many fields."""
    return [
        (app_label, name)
        for name, model in apps.all_models[app_label].items()
        if model._meta.auto_created and model._meta.auto_created._meta.model_name == model_name
    ]
