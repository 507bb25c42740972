"""Definitions of the terms on a page, for static/js/terms.js to show where the terms stand."""

import re
from collections.abc import Collection
from typing import Any

from django import template
from django.template.base import NodeList, Parser, Token
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe

from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import published_concepts
from lessons.content import terms

register = template.Library()
LINK = re.compile(r"<a (?=[^>]*\bclass=\"concept[\" ])[^>]*\bhref=\"/concepts/([a-z0-9-]+)/\"")
WRITTEN = re.compile(r'<a href="concept:(?P<slug>[a-z0-9-]*)"[^>]*>(?P<words>.*?)</a>', re.DOTALL)


class Defined(template.Node):
    """What stands in it, and after it the definitions of its terms, where there are any."""

    def __init__(self, nodelist: NodeList) -> None:
        self.nodelist = nodelist

    def render(self, context: template.Context) -> SafeString:
        html = self.nodelist.render(context)
        slugs = dict.fromkeys(LINK.findall(html))
        if not slugs:
            return html
        user = getattr(context.get("request"), "user", readers.VISITOR)
        return mark_safe(html + definitions(slugs, user))  # noqa: S308 (both are HTML)


def definitions(slugs: Collection[str], user: AnyUser) -> str:
    """Only of concepts that the user may read."""
    shown = published_concepts.load_readable_concepts(user, slugs)
    found = [shown[slug] for slug in slugs if slug in shown]
    return render_to_string("lessons/parts/definitions.html", {"found": found}) if found else ""


@register.tag
def defined(parser: Parser, token: Token) -> Defined:
    nodelist = parser.parse(("enddefined",))
    parser.delete_first_token()
    return Defined(nodelist)


@register.filter
def with_terms(html: str) -> Any:
    """Sanitised HTML from outside the lessons: its `concept:` links lead to the concepts, and its
    other terms are linked.
    """
    shown = published_concepts.load_readable_concepts()

    def led(link: re.Match[str]) -> str:
        if link["slug"] not in shown:
            return link["words"]
        address = reverse("concept", args=[link["slug"]])
        return f'<a href="{address}" class="concept">{link["words"]}</a>'

    html = WRITTEN.sub(led, html)
    words = terms.words_of(frozenset(one.lesson.number for one in shown.values()))
    done = set(LINK.findall(html))
    return mark_safe(terms.link(html, words, done) if words else html)  # noqa: S308 (sanitised)
