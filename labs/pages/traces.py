"""Any request of a run: JSON for the waterfall."""

import uuid

from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_POST

from labs import tasks
from labs.pages.json_api import body_of, json_view, seen
from labs.replay import traces


@require_POST
@json_view
def ask(request: HttpRequest, run_id: uuid.UUID) -> JsonResponse:
    """JSON: `from_us`, `to_us`, perhaps `request`, and `key` where a share link is held. The same
    is asked again until the answer says `done`.
    """
    asked = body_of(request, "from_us, to_us, request and key")
    run, _ = seen(request, run_id, asked)
    question = traces.question_of(
        run, asked.get("from_us"), asked.get("to_us"), asked.get("request")
    )
    answer = traces.look(question)
    if not answer["done"] and traces.claim(question):
        tasks.trace.apply_async(tuple(question), expires=traces.LEASE_SECONDS)
    return JsonResponse(answer, status=200 if answer["done"] else 202)
