"""The site's ASGI handler replies as Django's own does."""

import pytest
from asgiref.sync import async_to_sync
from asgiref.testing import ApplicationCommunicator
from django.core.handlers.asgi import ASGIHandler
from django.http import FileResponse, HttpResponse, HttpResponseRedirect
from django.urls import path
from django.views.decorators.csrf import csrf_exempt

from academy.web.handler import Handler

pytestmark = [
    pytest.mark.urls(__name__),
    pytest.mark.filterwarnings("ignore:StreamingHttpResponse must consume"),
]


@csrf_exempt
def echo(request):
    response = HttpResponse(f"{request.path} {request.GET.dict()} {request.POST.dict()}")
    response.set_cookie("seen", request.COOKIES["name"])
    return response


urlpatterns = [
    path("echo/", echo),
    path("file/", lambda request: FileResponse(open(__file__, "rb"))),  # noqa: SIM115, PTH123
    path("away/", lambda request: HttpResponseRedirect("/echo/")),
    path("broken/", lambda request: 1 / 0),
]


@async_to_sync
async def fetch_reply(handler, method, address):
    headers = [(b"host", b"testserver"), (b"cookie", b"name=alice")]
    headers.append((b"content-type", b"application/x-www-form-urlencoded"))
    scope = {"type": "http", "method": method, "path": address, "query_string": b"q=%C3%A9"}
    client = ApplicationCommunicator(handler, scope | {"headers": headers})
    await client.send_input({"type": "http.request", "body": b"a=1", "more_body": True})
    await client.send_input({"type": "http.request", "body": b"&b=2"})
    messages = [await client.receive_output(30), await client.receive_output(30)]
    while messages[-1].get("more_body"):
        messages.append(await client.receive_output(30))
    await client.wait(30)
    return messages


@pytest.mark.parametrize(
    ("method", "address", "status"),
    [
        ("GET", "/echo/", 200),
        ("POST", "/echo/", 200),
        ("GET", "/file/", 200),
        ("GET", "/away/", 302),
        ("GET", "/echo", 301),
        ("GET", "/nowhere/", 404),
        ("GET", "/broken/", 500),
    ],
)
def test_both_handlers_send_the_same_messages(method, address, status, settings):
    settings.MIDDLEWARE = [name for name in settings.MIDDLEWARE if name.startswith("django.")]
    settings.TEMPLATES = []  # the site's error pages link to its own URLs
    reply = fetch_reply(Handler(), method, address)
    assert reply[0]["status"] == status
    assert reply == fetch_reply(ASGIHandler(), method, address)
