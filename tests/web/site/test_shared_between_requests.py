"""Requests share a web process's Redis connections and reversed URLs."""

import uuid

import pytest
from django.template import Context, Engine, Template
from django.test.utils import override_script_prefix
from django.urls import NoReverseMatch

from academy.site.cache import Client


def test_the_caches_of_two_requests_use_one_connection_to_redis(settings):
    first, second = (Client([settings.REDIS_CHUNKS_URL]).get_client() for _ in range(2))
    assert first.client_id() == second.client_id()


@pytest.mark.parametrize("prefix", ["/", "/it's/"])
def test_remembered_urls_are_those_of_django(prefix):
    source = (
        "{% url 'home' %} {% url 'lesson' number %} {% url 'lesson' number=number %} "
        "{% url 'quizzes:attempt' pk %} {% url 'nowhere' as missing %}[{{ missing }}]"
    )
    ours, djangos = Template(source), Engine().from_string(source)
    for number in ("8.1", "8.10"):
        context = Context({"number": number, "pk": uuid.uuid4()})
        with override_script_prefix(prefix):
            assert ours.render(context) == djangos.render(context)
    with pytest.raises(NoReverseMatch):
        ours.render(Context())
