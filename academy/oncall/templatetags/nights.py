"""The nights on the pages of the shop, which stand below this package."""

from typing import Any

from django import template

from academy.oncall.nights import records
from academy.oncall.nights.histories import read_history
from academy.studio.chapters.documents import describe_design
from academy.studio.chapters.risks import list_risks
from academy.studio.chapters.shops import Shop

register = template.Library()


@register.simple_tag(takes_context=True)
def describe_nights(context: Any, shop: Shop) -> dict[str, Any]:
    history = read_history(context.request.user, shop)
    return {
        "first": history.first_chapter,
        "is_open": history.is_open,
        "current": history.current,
        "standing": records.describe_standing(history),
    }


@register.simple_tag(takes_context=True)
def apply_nights(
    context: Any, shop: Shop, section: dict[str, Any], risks: list[str]
) -> dict[str, Any]:
    """The design document's last section and its risks, as the nights have left them."""
    history = read_history(context.request.user, shop)
    if (repaired := records.find_repaired(history)) and repaired.passed:
        section = describe_design(repaired, repaired.passed) | {"is_repaired": True}
        risks = list_risks(shop, repaired)
    return section | {"risks": [*records.list_accepted_risks(history), *risks]}


@register.inclusion_tag("oncall/nights/in_document.html", takes_context=True)
def show_nights_in_document(context: Any, shop: Shop) -> dict[str, Any]:
    return {"records": records.list_records(read_history(context.request.user, shop))}
