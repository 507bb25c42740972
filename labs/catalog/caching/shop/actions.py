"""The reader's moves in the shop's experiments."""

from dataclasses import replace
from functools import partial
from typing import Any

from labs.catalog.caching.cluster import caches
from labs.catalog.caching.shop.crowd import HOT_KEY, CrowdClient
from labs.catalog.caching.shop.race import ORDERS
from labs.catalog.caching.shop.shelf import PRODUCTS
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action, Arg
from labs.engine.simulation import Simulation
from labs.parts.access import act

OTHER_TOPIC = "Nothing done: this run has another topic"
PRODUCT = choice_arg("product", "Product", PRODUCTS)


def make_move(topic: str, name: str, title: str, result: str, *args: Arg) -> Action:
    """Return the action that calls the method `name` of the topic's client."""

    def apply(simulation: Simulation, values: dict[str, Any]) -> str:
        if simulation.parameters["topic"] != topic:
            return OTHER_TOPIC
        act(simulation, "c1", name, *(values[arg.name] for arg in args))
        return result.format(**values)

    return Action(name=name, title=title, apply=apply, args=args, fault=False, topic=topic)


def lose_hot_key(how: str, simulation: Simulation, args: dict[str, Any]) -> str:
    client = simulation.processes["c1"].node
    if not isinstance(client, CrowdClient):
        return OTHER_TOPIC
    if client.memory.stampede:
        return "Nothing done: Ana is still waiting after the last expiry"
    for id, _ in caches(simulation):
        act(simulation, id, how, HOT_KEY)
    act(simulation, "c1", "watch_expiry", how == "expire")
    return "The hot key expired" if how == "expire" else "The hot key was evicted"


SHOP_ACTIONS = (
    replace(make_move("sale", "start_sale", "Cut the price", "The sale began"), starts_round=True),
    make_move(
        "race",
        "order_steps",
        "Order the steps",
        "The steps run in the new order",
        choice_arg("order", "Order", ORDERS),
    ),
    make_move(
        "shelf", "request_product", "Request a product", "A customer wants the {product}", PRODUCT
    ),
    make_move(
        "shelf", "evict_product", "Evict a product", "You chose to evict the {product}", PRODUCT
    ),
    make_move("shelf", "start_round", "New round", "A new round began with an empty cache"),
    make_move(
        "shelf",
        "set_queue",
        "Let customers queue",
        "The queue of customers is {state}",
        choice_arg("state", "State", ("on", "off")),
    ),
    Action(
        name="evict_hot_key",
        title="Evict the hot key",
        apply=partial(lose_hot_key, "discard"),
        topic="crowd",
    ),
    Action(
        name="expire_hot_key",
        title="Let the hot key expire",
        apply=partial(lose_hot_key, "expire"),
        topic="crowd",
    ),
)
