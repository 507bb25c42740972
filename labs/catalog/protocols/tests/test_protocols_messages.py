"""The bytes against Google's encoder, and what each way to ask for data costs."""

import json

import pytest
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from hypothesis import given
from hypothesis import strategies as st

from labs.catalog.protocols import LAB, schema, settings, wire
from labs.catalog.protocols import messages as m
from labs.engine.events import GoalEvent, MessageEvent
from labs.engine.testing import Played, play

pytestmark = pytest.mark.quick

S = 1_000_000
FIELD = descriptor_pb2.FieldDescriptorProto
TYPES = {int: FIELD.TYPE_INT64, bool: FIELD.TYPE_BOOL, str: FIELD.TYPE_STRING}


def real_class(fields, *, repeated=False):
    """The proto3 class for these fields, or for a message whose field 1 is a list of them."""
    file = descriptor_pb2.FileDescriptorProto(name="test.proto", syntax="proto3")
    item = file.message_type.add(name="Item")
    for number, name, value in fields:
        item.field.add(number=number, name=name, type=TYPES[type(value)])
    file.message_type.add(name="List").field.add(
        number=1, name="items", type_name="Item", label=FIELD.LABEL_REPEATED
    )
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    descriptor = pool.FindMessageTypeByName("List" if repeated else "Item")
    return message_factory.GetMessageClass(descriptor)


def really_encoded(fields):
    return real_class(fields)(**{name: value for _, name, value in fields}).SerializeToString()


def bodies(played, kind):
    sent = [one.body for one in played.events if isinstance(one, MessageEvent)]
    return [one for one in sent if isinstance(one, kind)]


@given(st.integers(2, 18_999), st.integers(-(2**63), 2**63 - 1), st.text(max_size=200))
def test_any_number_and_text_have_the_bytes_of_the_real_encoder(number, amount, words):
    fields = [(1, "amount", amount), (number, "words", words)]
    assert schema.serialize(fields, "protobuf") == really_encoded(fields)


@pytest.mark.parametrize("change", schema.PRICE_FIELDS)
def test_the_services_write_and_read_what_real_ones_would(change):
    played = play(LAB, S, (), {"topic": "schema", "format": "protobuf", "change": change})
    body = bytes.fromhex(bodies(played, m.TicketSold)[0].body)
    assert body == really_encoded(schema.fields_of(schema.FIRST_TICKET, change))
    old = real_class(schema.fields_of(1, "unchanged")).FromString(body)
    assert played.notes("receipt")[0].fields["cents"] == old.price_cents


@pytest.mark.parametrize(
    ("format", "size", "breaking"),
    [("json", 77, {"rename", "euros"}), ("protobuf", 26, {"renumber", "euros"})],
)
def test_each_format_has_its_size_and_its_breaking_changes(format, size, breaking):
    assert len(schema.serialize(schema.fields_of(schema.FIRST_TICKET, "unchanged"), format)) == size
    given = {"topic": "schema", "format": format}
    runs = {one: play(LAB, S, (), given | {"change": one}) for one in schema.PRICE_FIELDS}
    assert {change for change, played in runs.items() if played.violations()} == breaking


def test_graphql_and_grpc_return_the_same_tickets_in_one_request_where_rest_needs_six():
    runs = {
        style: play(LAB, S, (), {"topic": "api", "style": style})
        for style in ("rest", "graphql", "grpc")
    }
    loads = [played.notes("loaded")[0].fields for played in runs.values()]
    assert [(one["requests"], one["load_ms"]) for one in loads] == [(6, 300), (1, 100), (1, 100)]
    answer, frame = (
        bytes.fromhex(bodies(runs[style], m.ApiResponse)[0].body) for style in ("graphql", "grpc")
    )
    tickets = [
        {"seat": one["seat"], "title": concert["title"], "hall": concert["hall"]["name"]}
        for one in json.loads(answer)["data"]["orders"]
        for concert in [one["concert"]]
    ]
    assert tickets[1] == {"seat": "C7", "title": "Requiem", "hall": "Old Mill"}
    real = real_class([(1, "seat", ""), (2, "title", ""), (3, "hall", "")], repeated=True)
    encoded = real(items=tickets).SerializeToString()
    assert frame == bytes([0, 0, 0, 0, len(encoded)]) + encoded
    assert len(list(wire.decode(encoded))) == 3


@pytest.mark.parametrize("method", ["polling", "long-polling", "sse", "websocket"])
def test_polling_is_half_an_interval_late_and_pushing_half_a_round_trip(method):
    played = play(LAB, 200 * S, (), {"topic": "updates", "method": method})
    shown = [one.fields for one in played.notes("shown")]
    assert [one["sale"] for one in shown] == list(range(1, len(shown) + 1))
    mean_ms = sum(one["delay_ms"] for one in shown) / len(shown)
    assert mean_ms == pytest.approx(2050 if method == "polling" else 50, rel=0.15)
    asked = {"polling": 50, "long-polling": len(shown) + 1}.get(method, 1)
    assert len(bodies(played, m.Ask)) == asked
    assert {one.is_request for one in bodies(played, m.Click)} == {method != "websocket"}


@pytest.mark.parametrize(
    ("format", "words"),
    [("json", "“Rename” breaks JSON"), ("protobuf", "“Rename” does not break Protocol Buffers")],
)
def test_the_challenge_says_why_a_change_is_not_the_one(format, words):
    script = [settings.CHANGE.at(1, "rename")]
    played = Played.start(LAB, script, {"topic": "schema", "format": format}, 1).advance(4 * S)
    assert words in [one.text for one in played.events if isinstance(one, GoalEvent)][-1]
