"""The seats of the concert, and the servers that must sell each of them only once."""

from labs.engine.figures import Control, Figure, Option, click, readout
from labs.engine.subjects import Subject

TWO = {"servers": 2, "more_than_half": False}
THREE = {"servers": 3, "more_than_half": True}

FIGURES = (
    Figure(
        name="seats",
        title="A seat sold twice",
        task="Cut the link between the two servers. Is each seat still sold only once?",
        alt="Two customers buy from linked servers. Below, each sold seat shows its buyers.",
        scenario="three",
        parameters=TWO | {"think_ms": 1200},
        controls=(
            click("power", "node", "Click a server to stop or start it.", "crash", "restart"),
            click("link", "link", "Click a link to cut or repair it.", "cut", "mend_link"),
            Control(
                name="servers",
                kind="choice",
                label="Servers",
                options=(
                    Option(label="Two", value=2, parameters=TWO),
                    Option(label="Three, with a majority", value=3, parameters=THREE),
                ),
                start=2,
            ),
        ),
        numbers=(
            readout("sold", "Tickets sold"),
            readout("twice", "Seats sold twice", of="soldTwice", most=0),
            readout("stuck", "Servers without a majority", of="countStuck"),
        ),
    ),
)
SUBJECTS = (
    Subject(
        "seats",
        task="Two servers sell the same seats. Click their link to cut it: what goes wrong?",
    ),
)
