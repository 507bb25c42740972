"""Briefs, code and places in the queue, for templates."""

from functools import lru_cache

from django import template
from django.db.models import QuerySet
from django.utils.html import escape, format_html
from django.utils.safestring import mark_safe
from markdown_it import MarkdownIt
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import DiffLexer, PythonLexer

from academy.exercises import versions
from academy.exercises.models import Submission
from academy.exercises.verdicts import list_results
from academy.judging.models import State
from academy.quizzes.models import Attempt, RegradeRun
from labs.exercises.definition import counted
from labs.live import sandbox_workers
from labs.markdown_parsers import read_deep_blocks, warm_up
from labs.queries import compile_once, take_first

LEXERS = {"python": PythonLexer(), "diff": DiffLexer()}

register = template.Library()
register.simple_tag(list_results)
register.filter("history", versions.history)


@register.filter
def coloured(code: str, language: str = "python") -> str:
    """Not for a student's Python, since Pygments does not bound its time on hostile text."""
    if language not in LEXERS:
        return escape(code)
    html = highlight(code, LEXERS[language], HtmlFormatter(nowrap=True))
    return mark_safe(html)  # noqa: S308 - Pygments escapes the code


@register.filter
def run_time(t_us: int) -> str:
    return f"{t_us / 1e6:.3f}\N{NO-BREAK SPACE}s"


def listing(code: str, language: str, attributes: str) -> str:
    return format_html('<pre class="listing">{}</pre>', coloured(code, language))


MARKDOWN = MarkdownIt("commonmark", {"html": False, "highlight": listing}).enable("table")
read_deep_blocks(MARKDOWN)
warm_up(MARKDOWN)


@register.filter
@lru_cache(maxsize=256)
def prose(text: str) -> str:
    """The Markdown of an exercise, to stand below a heading of the second level."""
    html = MARKDOWN.render(text).replace("<h2>", "<h3>").replace("</h2>", "</h3>")
    return mark_safe(html)  # noqa: S308 - raw HTML is turned off


@compile_once
def _list_last_unfinished(attempt: Attempt) -> QuerySet[Submission]:
    rows = Submission.unfinished().filter(item__attempt=attempt, kind=Submission.Kind.MARK)
    return rows.reverse()[:1]


@register.simple_tag
def code_in_queue(attempt: Attempt) -> str:
    """What the code of an attempt waits for; nothing if none waits."""
    submission = take_first(_list_last_unfinished(attempt))
    if submission is None:
        return ""
    if not sandbox_workers.status():
        return "The sandbox is not ready. Your code is marked when it is, and you lose nothing."
    if submission.state == State.RUNNING:
        return "The tests of your code are running."
    return f"Your code is number {submission.place} in the queue."


@register.simple_tag
def answers_in_queue(regrade: RegradeRun) -> str:
    waiting = Submission.unfinished().filter(
        kind=Submission.Kind.MARK,
        item__question_version__question=regrade.question_id,
        item__attempt__school_class=regrade.school_class_id,
    )
    if not (count := waiting.count()):
        return ""
    state = "" if sandbox_workers.status() else ", which is not ready"
    return f" First the code of {counted(count, 'answer')} runs again in the sandbox{state}."
