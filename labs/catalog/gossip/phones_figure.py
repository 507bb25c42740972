"""The figure in which the reader edits one list on two phones, under three merge policies."""

from labs.engine.figures import Control, Figure, Option, readout

POLICY = Control(
    name="merge",
    kind="choice",
    label="Merge policy",
    options=tuple(
        Option(
            label=label, value=value, parameters={"merge_changes": merges, "tag_additions": tags}
        )
        for value, label, merges, tags in (
            ("last", "Last write wins", False, True),
            ("names", "By name", True, False),
            ("tags", "By tag", True, True),
        )
    ),
    start="last",
)
PHONES_FIGURE = Figure(
    name="phones",
    title="One list on two phones",
    task="Edit the list on both phones, and sync them. Under which policy can you lose an edit?",
    alt="Ana's and Ben's phones show the same shopping list with different edits. Below them is "
    "what each sync did to those edits.",
    scenario="phones",
    controls=(POLICY,),
    numbers=(
        readout("lost", "Additions lost", drawn=True),
        readout("undone", "Deletions lost", drawn=True),
        readout("returned", "Deleted and added again", drawn=True),
    ),
    status="none",
    moments={"sync_phones": "sync", "add": "", "delete": "", "no-edit-lost": ""},
)
