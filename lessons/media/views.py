import re

from django.http import Http404, HttpRequest, HttpResponse
from django.utils.cache import get_conditional_response
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_safe

from lessons.content.media import PICTURE_TYPES, extension_of
from lessons.media import access, names, store

DIGEST = re.compile(rf"-[0-9a-f]{{{names.DIGEST_LENGTH}}}(?=\.)")
# A drawing that is opened on its own can neither run scripts nor load anything.
POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; sandbox"
# Only browsers keep a file, because a proxy would still serve it after its lesson is withdrawn.
KEEP, ASK_AGAIN = "private, max-age=31536000, immutable", "private, no-cache"
NO_SUCH_FILE = "There is no such file."


@require_safe
def file(request: HttpRequest, name: str) -> HttpResponse:
    """A file that the asker may not see looks like one that does not exist."""
    is_public = access.is_public(name)
    if not (is_public or access.may_see(request.user, name)):
        raise Http404(NO_SUCH_FILE)
    etag = f'"{name}"'  # the content under a name never changes
    response = get_conditional_response(request, etag=etag) or content(name)
    response["ETag"] = etag
    response["Cache-Control"] = KEEP if is_public else ASK_AGAIN
    return response


def content(name: str) -> HttpResponse:
    """Only pictures are shown in place."""
    data = store.read(name)
    if data is None:
        raise Http404(NO_SUCH_FILE)
    shown_as = PICTURE_TYPES.get(extension_of(name))
    headers = {
        "Content-Disposition": content_disposition_header(not shown_as, DIGEST.sub("", name)),
        "Content-Security-Policy": POLICY,
        "X-Robots-Tag": "noindex",
    }
    return HttpResponse(data, content_type=shown_as or "application/octet-stream", headers=headers)
