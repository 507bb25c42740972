"""Feedback for the likely wrong predictions about a restore."""

from labs.catalog.recovery.backups import DIFFERENTIAL, HOUR, INCREMENTAL, Backup, day_of
from labs.catalog.recovery.database import Incident
from labs.catalog.recovery.messages import STORE
from labs.engine.measures import Mistakes, Moment


def list_backups(moment: Moment, incident: Incident) -> list[Backup]:
    stored = moment.simulation.processes[STORE].node.disk.backups
    return [backup for backup in stored if backup.at_min <= incident.at_min]


def explain_lost_hours(moment: Moment, incident: Incident) -> Mistakes:
    backups = list_backups(moment, incident)
    for position, backup in enumerate(backups):
        age_min = incident.at_min - backup.at_min
        if backup.corrupt:
            reason = "which is corrupt"
        elif age_min > incident.lost_min:
            reason = "but a newer state can be restored. Check which backup each one builds on"
        elif backup.kind == INCREMENTAL and any(older.corrupt for older in backups[:position]):
            reason = (
                "which is intact, but an incremental backup needs every earlier one in its chain"
            )
        else:
            continue
        yield (
            round(age_min / HOUR),
            f"That restores the backup of {day_of(backup.at_min)}, {reason}.",
        )


def explain_backups_used(moment: Moment, incident: Incident, used: int) -> Mistakes:
    backups = list_backups(moment, incident)
    kinds = {backup.kind for backup in backups}
    if DIFFERENTIAL in kinds:
        yield (
            1,
            "A full backup alone is not the newest state, and a differential one holds only "
            "changes.",
        )
        for count in range(3, len(backups) + 1):
            yield (
                count,
                "Differential backups form no chain, because each holds all changes since the "
                "full backup.",
            )
    elif INCREMENTAL in kinds:
        for count in range(1, used):
            yield (
                count,
                "An incremental backup needs every earlier one in its chain, and the full backup "
                "counts too.",
            )
        if any(backup.corrupt for backup in backups):
            for count in range(used + 1, len(backups) + 1):
                yield (
                    count,
                    "A corrupt backup cannot be applied, and neither can any that builds on it.",
                )
