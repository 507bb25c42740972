"""One page on its way: its round trips, its weight, and the components that it depends on."""

from labs.catalog.request_path.catalogue import SEQUENTIAL, UPGRADE_TIMES, WAYS
from labs.catalog.request_path.scrolling import TOP_MAX
from labs.catalog.request_path.settings import (
    CDN,
    COMPRESSION,
    LAZY_LOADING,
    REGION_COUNT,
    SEPARATE_LAYERS,
    VISITOR,
)
from labs.engine.figures import Figure, Number, choice, click, readout, slider, toggle
from labs.engine.subjects import Subject
from labs.parts.controls import make_error_rate

CITIES = {"na": "Washington", "eu": "Frankfurt", "ap": "Tokyo"}
STOP = click("stop", "node", "Click a component to stop or restart it.", "crash", "restart")
AHEAD = {0: "nothing", 1: "1 row", **{n: f"{n} rows" for n in range(2, TOP_MAX)}, TOP_MAX: "all"}
POSITIONS = {top: f"from row {top + 1}" for top in range(TOP_MAX + 1)}

FIGURES = (
    Figure(
        name="round-trips",
        title="The round trips of one page",
        task="Follow one page in slow motion. What makes it faster for a distant visitor?",
        picture="page-waterfall",
        alt="A request travels between a browser and the servers, while a waterfall chart gains a "
        "bar for each round trip.",
        scenario="one-visitor",
        controls=(
            VISITOR.control("city", "Visitor", CITIES),
            CDN.control(),
            REGION_COUNT.control(
                label="Servers in all three cities", options={1: "Off", 3: "On"}, kind="toggle"
            ),
        ),
        numbers=(
            readout("time", "Last page load", "ms", most=300),
            readout("trips", "Round trips"),
            readout("bill", "Bill per month", "$", most=700),
        ),
        status="none",
    ),
    Figure(
        name="catalogue",
        title="Where four seconds go",
        task="This page takes four seconds. Bring it below one.",
        alt="A waterfall chart has a bar for each request of a page. Most of each bar is time on "
        "the network, and a sliver is time in the servers.",
        scenario="catalogue",
        controls=(
            toggle(
                "upgrade",
                f"{UPGRADE_TIMES}× faster servers",
                "off",
                "on",
                "off",
                action="upgrade_servers",
                arg="state",
            ),
            choice("way", "Stock", WAYS, SEQUENTIAL, action="ask_for_stock", arg="way"),
            CDN.control(),
        ),
        numbers=(
            readout("time", "The visitor waits", "s", decimals=1),
            readout("inside", "In your servers", "s", decimals=2),
            readout("requests", "Stock requests"),
        ),
        status="none",
    ),
    Figure(
        name="lazy-loading",
        title="Lazy loading",
        task="A visitor sees only the top of the page. What does it cost to send the rest?",
        alt="A long page with eight images, of which two are on the screen, and the monthly bill "
        "for delivering it.",
        scenario="heavy-pages",
        controls=(
            LAZY_LOADING.control(),
            COMPRESSION.control(label="Compress the text"),
        ),
        numbers=(
            Number(name="weight", label="Sent per page", unit="kB"),
            Number(name="bill", label="Bill per month", unit="$"),
        ),
        status="none",
    ),
    Figure(
        name="scrolling",
        title="Lazy loading",
        task="Load fewer rows ahead of the screen, and scroll. What do you save, and who waits?",
        alt="Four visitors scroll down a page of twelve rows of images, and only some are sent.",
        scenario="scrolling",
        controls=(
            slider("ahead", "Load ahead", AHEAD, TOP_MAX, action="load_ahead", arg="rows"),
            COMPRESSION.control(label="Compress the text", restarts=False, start=False),
            slider(
                "position", "Your screen", POSITIONS, 0, action="scroll", arg="rows"
            ).put_in_picture(),
        ),
        numbers=(
            readout("weight", "Sent per page", "kB"),
            readout("bill", "Bill per month", "$"),
            readout("blanks", "Rows seen blank", most=0),
        ),
        show={"pages_per_s": 48},
        moments={"load_ahead": "{rows} ahead", "scroll": ""},
        status="none",
    ),
    Figure(
        name="single-point",
        title="Single points of failure",
        task="Stop any one component. Do the visitors still get their pages?",
        picture="site-layers",
        alt="Requests pass a load balancer, a gateway, a service, a cache and a database, in one "
        "region or in two.",
        scenario="few-visitors",
        controls=(
            STOP,
            REGION_COUNT.control(options={1: "One", 2: "Two"}, kind="choice"),
        ),
        numbers=(make_error_rate("Failed pages", most=5, only=("page",)),),
        status="none",
    ),
    Figure(
        name="one-server",
        title="One server for everything",
        task="After 6 s, twice as many visitors come. What happens to the only server?",
        picture="utilisation",
        alt="Visitors send requests to one server or to six layers, and each machine shows how "
        "busy it is.",
        scenario="one-server",
        controls=(SEPARATE_LAYERS.control(),),
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "round-trips",
        title="Loading one page",
        task="Each bar is a step in loading one page. Make the page faster for a distant visitor.",
    ),
)
