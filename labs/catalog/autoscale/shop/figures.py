"""The figures of the shop's experiments."""

from labs.catalog.autoscale.shop import advert, placement, pods, releases
from labs.engine.figures import Figure, readout, slider, toggle

UNMARKED = dict.fromkeys(("enough-ready", "steady"), "")
SHOP_FIGURES = (
    Figure(
        name="advert",
        title="Scale through a TV advert",
        task="Start the evening, and drag your servers. Can you serve everybody within the budget?",
        alt="You and an autoscaler each have a row of servers, and a chart of their capacity "
        "against the same customers. An advert brings four times as many.",
        scenario=advert.TOPIC,
        controls=(
            slider(
                "servers",
                "Your servers",
                {count: str(count) for count in range(1, len(advert.PLACES) + 1)},
                advert.Viewers.defaults["servers"],
                action="scale_by_hand",
                arg="servers",
            ).put_in_picture(),
            slider(
                "target",
                "Target",
                {percent: f"{percent} %" for percent in (20, 25, 30, 40, 60, 80)},
                advert.Viewers.defaults["target"],
                action="tune_autoscaler",
                arg="target",
            ).put_in_picture(),
        ),
        numbers=(
            readout("lost", "Customers that you turned away", drawn=True),
            readout("bill", "Your bill", "cents", drawn=True),
            readout("rival_bill", "The autoscaler's bill", "cents", drawn=True),
        ),
        show={"step_limits": True},
        moments={"start_evening": "evening begins", "round_ended": "{lost} lost", **UNMARKED},
        status="none",
    ),
    Figure(
        name="placement",
        picture="zone-containers",
        title="Place containers in zones",
        task="Tap to add or remove containers. Can the shop survive the loss of each zone?",
        alt="Orders pass through three services, whose containers stand in three zones.",
        scenario=placement.TOPIC,
        numbers=(
            readout("lost", "Orders lost", drawn=True),
            readout("containers", "Containers", drawn=True),
            readout("unproven", "Zones not yet survived", drawn=True),
        ),
        moments={
            "toggle_container": "",
            "cut_power": "power cut",
            "restore_power": "power back",
            "round_ended": "{lost} lost",
            **UNMARKED,
        },
        status="none",
    ),
    Figure(
        name="pods",
        title="Replace pods without failing a customer",
        task="Tap to start and stop pods, or let the controller deploy. Can you fail nobody?",
        alt="A load balancer sends customers to the ready pods on six machines, which a readiness "
        "probe can test. A chart stacks the pods of each version over time.",
        scenario=pods.TOPIC,
        controls=(
            *(
                slider(
                    name,
                    label,
                    {count: str(count) for count in range(most + 1)},
                    pods.Shoppers.defaults[name],
                    action=f"set_{name}",
                    arg="pods",
                ).put_in_picture()
                for name, label, most in (
                    ("surge", "Max surge", pods.SPARE),
                    ("unavailable", "Max unavailable", pods.DESIRED),
                )
            ),
            toggle(
                "probe", "Readiness probe", "off", "on", "off", action="set_probe", arg="state"
            ).put_in_picture(),
        ),
        numbers=(
            readout("lost", "Customers who failed", drawn=True),
            readout("took", "Deploying v2 took", "s", decimals=1, drawn=True),
            readout("peak", "Most pods at once", drawn=True),
        ),
        moments={
            "toggle_pod": "",
            "begin_update": "update begins",
            "round_ended": "{lost} failed",
            "safe-update": "",
            **UNMARKED,
        },
        status="none",
    ),
    Figure(
        name="releases",
        title="Spend an error budget",
        task="Tap a release to give it a canary. Can you ship all six within the error budget?",
        alt="A table lists six releases and the risk of each. A chart shows how their bugs use up "
        "a month's error budget of 30 failed orders.",
        scenario=releases.TOPIC,
        numbers=(
            readout("lost", "Failed orders", drawn=True),
            readout("unshipped", "Releases held back", drawn=True),
            readout("canaries", "Canaries", drawn=True),
        ),
        moments={
            "toggle_canary": "",
            "start_round": "month begins",
            "frozen": "release freeze",
            "round_ended": "{lost} failed",
            "safe-update": "",
            **UNMARKED,
        },
        status="none",
    ),
)
