from django import template

from academy.monitoring.alerts.state import load_state

register = template.Library()


@register.simple_tag
def list_warnings() -> list[str]:
    active = load_state().active
    if "full disk" in active:
        active.pop("low disk", None)
    return [alert.text for alert in active.values()]
