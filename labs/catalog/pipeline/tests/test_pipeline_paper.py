"""Rules of Kreps, Narkhede and Rao, "Kafka: a Distributed Messaging System for Log Processing",
NetDB 2011, by section; and where a work queue differs.
"""

import pytest

from labs.catalog.pipeline import LAB
from labs.catalog.pipeline.messages import Ack, Deliver, Event, Heartbeat, Leave, Nack, Publish
from labs.engine.testing import RecordingContext, receive

pytestmark = pytest.mark.quick


class Bench:
    """A broker with these members. Its methods return the deliveries: consumer and event id."""

    def __init__(self, *members, **parameters):
        self.broker = LAB.setup(LAB.check_parameters(parameters)).nodes["broker"]
        self.ctx = RecordingContext("broker", ())
        self.broker.on_start(self.ctx)
        for member in members:
            self.hear(member, Heartbeat())

    def hear(self, src, body):
        sent = receive(self.broker, self.ctx, src, body)
        return [(dst, one.id) for dst, one in sent if isinstance(one, Deliver)]

    def publish(self, *customers):
        events = [
            Event(id, key, id) for id, key in enumerate(customers, self.broker.disk.last_id + 1)
        ]
        return [got for one in events for got in self.hear("shop", Publish(0, one.id, one, 0))]


def test_3_1_a_consumer_gets_events_only_as_fast_as_it_asks():
    """Kafka, 3.1: a consumer pulls. So it reads "at the maximum rate it can sustain"
    (section 2).
    """
    bench = Bench("pay1")
    assert bench.publish(0, 1, 2) == [("pay1", 1)]
    assert bench.hear("pay1", Ack(0, 1)) == [("pay1", 2)]


def test_3_1_a_consumer_can_go_back_to_an_old_offset():
    """Kafka, 3.1: "A consumer can deliberately rewind back to an old offset"."""
    bench = Bench("pay1", services=1)
    bench.publish(0)
    bench.hear("pay1", Ack(0, 1))
    bench.broker.rewind("payment", bench.ctx)
    assert [one.id for _, one in bench.ctx.taken()] == [1]


def test_3_2_each_group_gets_an_event_at_one_of_its_members():
    """Kafka, 3.2: "each message is delivered to only one of the consumers within the group"."""
    assert Bench("pay1", "pay2", "mail").publish(1) == [("pay2", 1), ("mail", 1)]


def test_3_2_more_consumers_than_partitions_do_not_help():
    """Kafka, 3.2: a partition is "the smallest unit of parallelism"."""
    assert Bench("pay1", "pay2", partitions=1).publish(0, 1) == [("pay1", 1)]


def test_3_2_after_a_rebalance_the_new_owner_begins_at_the_stored_offset():
    """Kafka, 3.2: the new owner reads "starting from the offset stored in the offset registry"."""
    bench = Bench("pay1", "pay2")
    bench.publish(0, 0)
    assert bench.hear("pay1", Leave()) == []
    assert bench.hear("pay1", Ack(0, 1)) == [("pay2", 2)]


def test_3_3_the_successor_of_a_crashed_consumer_gets_its_event_again():
    """Kafka, 3.3: "Kafka only guarantees at-least-once delivery"."""
    bench = Bench("pay1")
    bench.publish(0)
    bench.ctx.clock_us = 4_000_000
    bench.broker.on_timer("check", bench.ctx)
    assert bench.hear("pay2", Heartbeat()) == [("pay2", 1)]


def test_3_3_order_holds_within_a_partition_and_not_between_partitions():
    """Kafka, 3.3: "messages from a single partition are delivered to a consumer in order"."""
    bench = Bench("pay1")
    bench.publish(0, 0, 1)
    assert bench.hear("pay1", Nack(0, 1, "timeout")) == [("pay1", 3)]


def test_a_queue_shares_one_key_among_workers_and_retries_an_event_alone():
    """RabbitMQ tutorial, Work Queues: with many workers, "the tasks will be shared
    between them".
    """
    bench = Bench("pay1", "pay2", transport="queue")
    assert bench.publish(0, 0, 0) == [("pay1", 1), ("pay2", 2)]
    assert bench.hear("pay1", Nack(0, 1, "timeout")) == [("pay1", 3)]


def test_a_queue_forgets_what_is_acknowledged():
    """RabbitMQ tutorial, Work Queues: once a message is acknowledged, "RabbitMQ is free to delete
    it".
    """
    bench = Bench("pay1", transport="queue", services=1)
    bench.publish(0)
    bench.hear("pay1", Ack(0, 1))
    assert bench.broker.disk.queued == ()
