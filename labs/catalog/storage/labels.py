"""How messages, notes and nodes are drawn and described."""

from labs.catalog.storage import messages as m
from labs.catalog.storage.settings import SETTINGS
from labs.engine.appearance import style_messages, style_notes, style_roles
from labs.engine.settings import value_labels

MESSAGES = style_messages(
    (m.Heartbeat, "vote", "dot", "my blocks: {blocks}"),
    (m.Locate, "client", "arrow", "which data nodes are for block {block}?"),
    (m.Locations, "client", "ring", "block {block}: {nodes}"),
    (m.Write, "append", "square", "store block {block}"),
    (m.Written, "client", "kite", "block {block} is stored"),
    (m.Read, "client", "arrow", "send me block {block}"),
    (m.Data, "append", "box", "the contents of block {block}"),
    (m.Replicate, "vote", "diamond", "copy block {block} to {target}"),
    (m.Delete, "vote", "triangle", "delete block {block}"),
    (m.Reads, "client", "box", "the reads of month {month}"),
    (m.Query, "client", "arrow", "{query}"),
    (m.Answer, "append", "ring", "{answer}"),
)
NOTES = style_notes(
    ("declared_dead", "dead node", "The name node has no heartbeats from {data_node}"),
    ("copying", "copy", "{source} is told to copy block {block} to {target}"),
    ("moving", "move", "The balancer moves block {block} from {source} to {target}"),
    ("restored", "restored", "Every block has three replicas again"),
    ("checked", "", "Lost blocks: {random} at random, and {aware} with rack awareness"),
    ("billed", "", "Month {month} cost ${dollars}"),
    ("answered", "", "The store read {values} values for the query"),
)
ROLES = style_roles(
    ("name", "leader", "hexagon", "metadata"),
    ("data", "follower", "square", "data"),
    ("application", "client", "circle", "application"),
)
LABELS = value_labels(SETTINGS) | {
    "says": "state",
    "live": "live data nodes",
    "under_replicated": "under-replicated blocks",
    "read_gb": "gigabytes read by age",
    "slow_permille": "reads per thousand that wait for a restore",
    "dollars": "monthly bill in dollars",
}
OUTCOMES = (
    {"note": "copying", "label": "Replicas copied"},
    {"sum": "under_replicated", "label": "Under-replicated blocks"},
)
