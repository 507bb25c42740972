"""The picture beside the source in the editor's dialog for diagrams."""

from typing import Any

from django.http import HttpRequest

from lessons.authoring.question_forms import as_dialog_view
from lessons.content import diagrams, line_ends
from lessons.diagrams import store


@as_dialog_view
def preview_diagram(request: HttpRequest) -> dict[str, Any]:
    drawing = store.draw_within_limits(line_ends.plain(request.POST.get("source", "")))
    return {
        "html": diagrams.render_figure(drawing),
        "fault": drawing.fault,
        "line": drawing.line,
        "remarks": [remark for _, remark in drawing.remarks],
    }
