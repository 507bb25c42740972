"""Where the steps of a story stand in its sequence diagram."""

from typing import Any

from labs.exercises.story.model import Row, Story

LANE_EM = 2.6


def lay_out_lanes(story: Story) -> dict[str, Any]:
    """`parts` has each part with the places of its fold, its folded rows and its own row."""
    centres = {lane: f"{(at + 0.5) / len(story.lanes):.1%}" for at, lane in enumerate(story.lanes)}

    def place(row: Row) -> dict[str, Any]:
        return {
            "row": row,
            "lanes": [(x, lane in row.away, lane in row.lanes) for lane, x in centres.items()],
            "arrows": [
                (centres[one.src], centres[one.dst], 9 + 7 * at, one.is_lost)
                for at, one in enumerate(row.arrows[:4])
            ],
        }

    parts, away = [], place(Row(t_us=0, kind="fold", title=""))
    for part in story.parts:
        parts.append((part, away, [place(row) for row in part.folded], place(part.row)))
        away = place(Row(t_us=0, kind="fold", title="", away=part.row.away))
    width = f"{max(1, len(story.lanes)) * LANE_EM:.1f}em"
    return {"parts": parts, "centres": centres, "lanes_width": width}
