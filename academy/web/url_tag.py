"""Django's `{% url %}` for all templates, which remembers the URLs that it has reversed.

Most links are the same for every reader, and reversing them is a tenth of the cost of a page.
"""

from functools import lru_cache

from django.template import Context, Library, defaulttags
from django.template.base import Parser, Token
from django.urls import get_script_prefix, reverse
from django.utils.html import escape

register = Library()


class URLNode(defaulttags.URLNode):
    def render(self, context: Context) -> str:
        if self.kwargs or self.asvar or not context.autoescape:
            return super().render(context)
        arguments = (str(argument.resolve(context)) for argument in self.args)
        return reverse_escaped(get_script_prefix(), self.view_name.resolve(context), *arguments)


@lru_cache(maxsize=4096)
def reverse_escaped(prefix: str, name: str, *arguments: str) -> str:
    """`prefix` is only a part of the key, since `reverse` looks it up itself."""
    return escape(reverse(name, args=arguments))


@register.tag("url")
def parse_url(parser: Parser, token: Token) -> URLNode:
    parsed = defaulttags.url(parser, token)
    return URLNode(parsed.view_name, parsed.args, parsed.kwargs, parsed.asvar)
