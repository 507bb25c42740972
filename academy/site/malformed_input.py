"""Middleware: input that no view can use is refused with 400 before any view sees it.

PostgreSQL takes neither NUL nor half of a surrogate pair, and Python's JSON parser runs out of
stack on deep nesting. Both would look like a failure of the site. The address, the fields of a
form, the names of files and a JSON body are checked. The readers of files check their content.
"""

import json
import re
from collections.abc import Callable, Iterator
from itertools import accumulate

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render

from lessons.questions.programs import NOT_STORABLE

NESTING_MAX = 64
NOT_TEXT = "The request has a NUL or a broken character. Expected: text that can be printed."
TOO_DEEP = f"The request has JSON that is nested more than {NESTING_MAX} levels deep."
# Lessons, code and answers. Their readers name the character and give back what was written.
WRITTEN = re.compile(r"source|q[0-9]+-[\w-]+")
JSON_START = re.compile(r"[\s\ufeff]*[\[{]")
JSON_STRING = re.compile(r'"(?:[^"\\]++|\\.)*+"?', re.DOTALL)
BRACKET = re.compile(r"[\[\]{}]")

type View = Callable[[HttpRequest], HttpResponse]


def refuse_malformed(get_response: View) -> View:
    def middleware(request: HttpRequest) -> HttpResponse:
        body = body_of(request)
        problem = json_problem(body) or next(filter(None, map(text_problem, texts(request))), "")
        if not problem:
            return get_response(request)
        if "json" in f"{request.content_type} {request.headers.get('Accept')}":
            return JsonResponse({"code": "malformed", "text": problem}, status=400)
        return render(request, "400.html", {"problem": problem}, status=400)

    return middleware


def body_of(request: HttpRequest) -> str:
    """Whatever its type, as views that expect JSON read it. It is read before the form is, because
    Django forgets a multipart body that it has parsed.
    """
    length = str(request.META.get("CONTENT_LENGTH", ""))
    if length.isdecimal() and int(length) > settings.DATA_UPLOAD_MAX_MEMORY_SIZE:
        return ""  # whoever reads it refuses it
    return request.body.decode(json.detect_encoding(request.body), errors="replace")


def texts(request: HttpRequest) -> Iterator[str]:
    yield request.path
    for name, values in request.GET.lists():
        yield from (name, *values)
    for name, values in request.POST.lists():
        yield from () if WRITTEN.fullmatch(name) else (name, *values)
    for _, files in request.FILES.lists():
        yield from (file.name or "" for file in files)


def text_problem(text: str) -> str:
    return NOT_TEXT if NOT_STORABLE.search(text) else json_problem(text)


def json_problem(text: str) -> str:
    """Of what may be JSON. Other faults of it are the view's to name."""
    if not JSON_START.match(text):
        return ""
    brackets = BRACKET.findall(JSON_STRING.sub("", text))
    if any(depth > NESTING_MAX for depth in accumulate(1 if b in "[{" else -1 for b in brackets)):
        return TOO_DEEP
    if "\\u" not in text:
        return ""
    try:
        strings = [json.loads(one) for one in JSON_STRING.findall(text)]
    except ValueError:
        return ""
    return NOT_TEXT if any(map(NOT_STORABLE.search, strings)) else ""
