"""How messages, notes and nodes are drawn and said."""

from labs.catalog.recovery import messages as m
from labs.engine.appearance import style_messages, style_notes, style_roles

MESSAGES = style_messages(
    (m.Order, "client", "square", "a new order"),
    (m.Receipt, "client", "ring", "stored: {ok}"),
    (m.Log, "append", "arrow", "the newest part of the log"),
    (m.Dump, "append", "box", "a backup"),
    (m.Fetch, "vote", "arrow", "list the backups"),
    (m.Catalogue, "vote", "ring", "the backups and the archived log"),
)
NOTES = style_notes(
    ("backed_up", "backup", "A new {kind} backup of {gb} GB is stored"),
    ("dropped", "disaster", "The table was dropped on {at}"),
    ("wiped", "disaster", "The data directory was deleted on {at}"),
    ("corrupt", "corrupt", "The backup of {day} is corrupt, so the restore falls back"),
    ("no_backup", "fault", "No backup can be restored"),
    ("all_lost", "disaster", "All {orders} orders are lost for good"),
    ("dropped_again", "disaster", "The replay reached the DROP, and ran it again"),
    ("target_missed", "fault", "Recovery ended before the target of {target} was reached"),
    ("recovered", "recovery", "The shop is back after {downtime}. Orders lost: {orders}"),
    ("drill_failed", "drill", "The drill failed, because the backup of {day} is corrupt"),
    ("drill_passed", "drill", "The drill restored the newest backup"),
)
ROLES = style_roles(
    ("ok", "follower", "circle", "has data"),
    ("dropped", "candidate", "octagon", "dropped"),
    ("empty", "client", "circle", "empty"),
    ("restoring", "leader", "diamond", "restoring"),
    ("store", "client", "square", "storage"),
)
LABELS = {
    "says": "state",
    "reading_min": "backup being read",
    "applied": "backups applied",
    "incident_min": "minute of the disaster",
    "back_min": "minute of the recovery",
    "lost_min": "minutes of orders lost",
    "lost_orders": "orders lost",
    "replayed": "log that the restore fetched",
    "emptied_min": "minute at which it was emptied",
    "archived_min": "last archived minute",
    "start_min": "first minute of the run",
}
OUTCOMES = (
    {"sum": "lost_min", "label": "Minutes of orders lost"},
    {"note": "corrupt", "label": "Corrupt backups read"},
)
