"""What questions can ask about a page load."""

from labs.catalog.protocols import messages as m
from labs.catalog.protocols import mistakes
from labs.catalog.protocols.settings import HTTP
from labs.catalog.protocols.transport import packets_of
from labs.engine.events import MessageEvent, NoteEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed


def flights(moment: Moment) -> tuple[int, list[str]]:
    """The first load's round trips, and how many data packets those after the handshakes had."""
    notes = [one for one in moment.events if isinstance(one, NoteEvent)]
    if moment.simulation.parameters["topic"] != "page" or not notes or notes[0].name != "loaded":
        raise Unclear("The first page load must have ended, without a loss.")
    sent = [one.body for one in moment.events if isinstance(one, MessageEvent)]
    trips = [one.trip for one in sent if isinstance(one, m.Segment) and one.load == 1]
    return notes[0].fields["round_trips"], [str(trips.count(trip)) for trip in sorted({*trips})]


def data_trips(moment: Moment) -> Measured:
    trips, sizes = flights(moment)
    return Measured(
        value=str(len(sizes)),
        why=f"The round trips carried {listed(sizes)} packets.",
        mistakes=tuple(mistakes.explain_data_trips(trips, sizes)),
    )


def round_trips(moment: Moment) -> Measured:
    trips, sizes = flights(moment)
    why = f"Handshakes took {trips - len(sizes)}, and the rest carried {listed(sizes)} packets."
    return Measured(
        value=str(trips),
        why=why,
        mistakes=tuple(mistakes.explain_round_trips(moment, trips, len(sizes))),
    )


def page(moment: Moment) -> Table:
    parameters = moment.simulation.parameters
    size_kb = parameters["file_kb"]
    row = HTTP.options[parameters["http"]], parameters["files"], size_kb, packets_of(size_kb)
    columns = ("Protocol", "Images", "kB per image", "Packets per image")
    return Table(title="The page", columns=columns, rows=(tuple(map(str, row)),))


MEASURES = (
    Measure(
        "data_trips", "How many round trips carry data?", "number", data_trips, unit="round trips"
    ),
    Measure(
        "round_trips",
        "How many round trips does the page load take, with its handshakes?",
        "number",
        round_trips,
        unit="round trips",
    ),
)
GIVENS = (Given("page", "The page", page, at=False),)
