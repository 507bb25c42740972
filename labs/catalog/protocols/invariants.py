"""What the protocols guarantee."""

from labs.catalog.protocols.call import FRAME_US, Listener
from labs.catalog.protocols.page import Browser
from labs.catalog.protocols.schema import PRICE_CENTS
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation


class InOrder(Invariant):
    name = "in-order"
    title = "Ordered delivery"
    text = "The browser reads the packets of each response once, and in order."
    failure = "A response was read out of order"
    watches = frozenset({"downloads"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        assert isinstance(process.node, Browser)
        for number, download in enumerate(process.node.memory.downloads, 1):
            if download.delivered != list(range(len(download.delivered))):
                text = f"The browser read packet {download.delivered[-1] + 1} of image {number}."
                return Violation.at(process, text)
        return None


class AudioIsPlayed(Invariant):
    name = "audio-is-played"
    title = "No head-of-line blocking in a call"
    text = "A frame of audio that arrives in time is played."
    failure = "Audio arrived in time but was not played"
    watches = frozenset({"played"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        assert isinstance(process.node, Listener)
        for frame, heard in process.node.memory.played[-1:]:
            if not heard and frame in process.node.held():
                text = (
                    f"TCP held back the audio of {frame * FRAME_US // 1000} ms, because an earlier "
                    "packet was missing."
                )
                return Violation.at(process, text)
        return None


class ReceiptIsRight(Invariant):
    name = "receipt-is-right"
    title = "Forward compatibility"
    text = "The old receipt service reads the price that the customer paid."
    failure = "A receipt has the wrong price"
    watches = frozenset({"receipt_cents"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        cents = process.snapshot["receipt_cents"]
        if cents in (None, PRICE_CENTS):
            return None
        text = f"Ama paid {PRICE_CENTS} cents, and her receipt says {cents}."
        return Violation.at(process, text)


class OneTicket(Invariant):
    name = "one-ticket"
    title = "One ticket for each payment"
    text = "The shop issues one ticket for a payment, however often it hears of it."
    failure = "One payment got two tickets"
    watches = frozenset({"duplicates"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        if not process.snapshot["duplicates"]:
            return None
        text = "The shop took the retry of a webhook for a new payment."
        return Violation.at(process, text)


INVARIANTS = (InOrder, AudioIsPlayed, ReceiptIsRight, OneTicket)
