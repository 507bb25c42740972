"""Rules can change during a run, so a part says in its snapshot which of its rules are off."""

RULES_OFF = "rules_off"  # the field, for `topology["off"]`


def rules_off(**settings: object) -> dict[str, tuple[str, ...]]:
    """A part of a snapshot. Each setting has the name of its switch; False or 0 means off."""
    return {RULES_OFF: tuple(name for name, setting in settings.items() if not setting)}
