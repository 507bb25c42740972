from collections.abc import Collection

from django import template
from django.template.base import NodeList, Parser, Token
from django.utils.safestring import SafeString, mark_safe

from lessons.content.pages import Page
from lessons.course import addresses

register = template.Library()


class DirectLinks(template.Node):
    """Its content, in which links to a place in a lesson lead to the page that has it."""

    def __init__(self, nodelist: NodeList) -> None:
        self.nodelist = nodelist

    def render(self, context: template.Context) -> SafeString:
        html = self.nodelist.render(context)
        return mark_safe(addresses.link_directly(html, context.get("elsewhere") or {}))  # noqa: S308


@register.tag
def direct_links(parser: Parser, token: Token) -> DirectLinks:
    nodelist = parser.parse(("enddirect_links",))
    parser.delete_first_token()
    return DirectLinks(nodelist)


@register.filter
def is_read(page: Page, done: Collection[str]) -> bool:
    return all(section in done for section in page.sections)
