"""What the proxy does to one connection, between socket pairs that the test makes."""

import asyncio
import socket
import time
from contextlib import asynccontextmanager
from types import SimpleNamespace

import pytest

from labs.real import limits
from labs.real.journal import Journal
from labs.real.proxy import Decoder, Proxy
from labs.real.systems.etcd.lab import LAB
from labs.real.systems.etcd.wire import MESSAGES
from tests.real.loops import in_a_loop, until

pytestmark = pytest.mark.quick

A, B = "etcd-1", "etcd-2"
BOTH_WAYS = [(A, B), (B, A)]


class Lines(Decoder):
    def decode(self, buffer, from_caller):
        while (end := buffer.find(b"\n")) >= 0:
            yield MESSAGES[3](int(buffer[:end]), "")
            del buffer[: end + 1]


class Network:
    def __init__(self):
        self.journal = Journal(LAB, {})
        self.proxy = Proxy(self.journal, {}, None)
        self.proxy.connect = self.accept
        self.accepted, self.tasks, self.writers = asyncio.Queue(), [], []

    async def pair(self):
        ends = [await asyncio.open_connection(sock=one) for one in socket.socketpair()]
        self.writers += [writer for _, writer in ends]
        return ends

    async def accept(self, *_):
        ours, (reader, writer) = await self.pair()
        self.accepted.put_nowait(SimpleNamespace(reader=reader, writer=writer))
        return ours

    async def call(self):
        ours, (reader, writer) = await self.pair()
        self.tasks.append(asyncio.create_task(self.proxy._serve(A, B, 1, Lines, *ours)))
        return SimpleNamespace(reader=reader, writer=writer)

    def change(self, **condition):
        self.journal.worsen(BOTH_WAYS, **condition)
        self.proxy.links_changed()

    @property
    def way(self):
        [connection] = self.proxy.connections
        return connection.forth

    def drawn(self):
        return [(one.body.term, one.fate) for one in self.journal.events if hasattr(one, "body")]


@asynccontextmanager
async def connected():
    network = Network()
    try:
        yield network, await network.call(), await network.accepted.get()
    finally:
        network.proxy.close()
        for writer in network.writers:
            writer.transport.abort()
        await asyncio.wait(network.tasks)


@in_a_loop
async def test_a_cut_holds_the_bytes_and_the_end_of_the_stream_until_the_repair():
    async with connected() as (network, caller, callee):
        network.change(cut=True)
        caller.writer.write(b"1\n")
        caller.writer.close()
        await until(lambda: network.way.ended)
        assert network.way.size == 2 and not callee.reader.at_eof()
        network.change(cut=False)
        assert await callee.reader.read() == b"1\n"
        assert network.drawn() == [(1, "cut"), (1, "delivered")]


@in_a_loop
async def test_what_a_killed_server_sent_into_a_cut_never_arrives():
    async with connected() as (network, caller, callee):
        network.change(cut=True)
        caller.writer.write(b"1\n")
        await until(lambda: network.way.size)
        network.proxy.killed(A)
        network.change(cut=False)
        assert await callee.reader.read() == b""


@in_a_loop
async def test_a_delay_keeps_the_order_and_applies_to_answers_too():
    async with connected() as (network, caller, callee):
        network.change(latency_us=50_000)
        began = time.monotonic()
        caller.writer.write(b"1\n")
        await until(lambda: network.drawn())
        network.journal.worsen([(A, B)], latency_us=0)
        caller.writer.write(b"2\n")
        assert await callee.reader.readexactly(4) == b"1\n2\n"
        callee.writer.write(b"3\n")
        assert await caller.reader.readline() == b"3\n"
        assert time.monotonic() - began >= 0.1


@in_a_loop
async def test_held_bytes_are_bounded_and_a_decoder_that_gives_up_stops_nothing():
    async with connected() as (network, caller, callee):
        network.change(cut=True)
        data = b"no number\n" + bytes(4 * limits.HELD_BYTES_MAX)
        caller.writer.write(data)
        await until(lambda: network.way.size > limits.HELD_BYTES_MAX)
        for _ in range(200):
            await asyncio.sleep(0)
        assert network.way.size < 1.1 * limits.HELD_BYTES_MAX
        network.change(cut=False)
        assert await callee.reader.readexactly(len(data)) == data


@in_a_loop
async def test_a_flood_is_delivered_but_not_all_drawn_and_an_endless_message_is_not_kept():
    async with connected() as (network, caller, callee):
        data = b"1\n" * 5000 + b"1" * 2 * limits.UNDECODED_BYTES_MAX
        caller.writer.write(data)
        assert await callee.reader.readexactly(len(data)) == data
        assert limits.MESSAGES_BURST <= len(network.drawn()) < 5000
        assert [one.buffers for one in network.proxy.connections] == [{}]


@in_a_loop
async def test_connections_are_bounded_and_one_given_up_in_a_cut_reaches_nobody(monkeypatch):
    monkeypatch.setattr(limits, "CONNECTIONS_MAX", 2)
    async with connected() as (network, _, _):
        network.change(cut=True)
        second, third = await network.call(), await network.call()
        assert await third.reader.read() == b""
        second.writer.close()
        await until(lambda: len(network.proxy.connections) == 1)
        assert network.accepted.empty()
