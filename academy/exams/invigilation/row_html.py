"""A row of Live as HTML. A template for each row would add half to the CPU time of a refresh."""

from html import escape

from django.utils.safestring import SafeString

from academy.exams.invigilation.rows import Row


def render_row(row: Row, live_url: str) -> SafeString:
    groups = f"{row.group} needs" if row.need else row.group
    return SafeString(
        f'<tr id="seat-{row.id}" data-groups="{groups}" data-words="{escape(row.search)}">'
        f'<th scope="row">{render_text(row.name, row.section)}</th> '
        f"<td>{render_text(row.state, row.notes and f'· {row.notes}')}</td> "
        f"<td>{render_progress(row) if row.size else ''}</td> "
        f"<td>{render_text(row.left, row.extra and f'({row.extra})')}</td> "
        f"<td>{escape(row.contact)}</td> "
        f"<td>{render_links(row, f'{live_url}{row.id}/')}</td></tr>"
    )


def render_text(text: str, aside: str) -> str:
    return escape(text) + (aside and f" <small>{escape(aside)}</small>")


def render_progress(row: Row) -> str:
    bar = f'<progress value="{row.answered}" max="{row.size}" aria-hidden="true"></progress>'
    return f"{bar} {row.answered} of {row.size}"


def render_links(row: Row, url: str) -> str:
    label = escape(f"Actions for {row.name}")
    more = f'<a class="button small live-more" href="{url}" aria-label="{label}" data-panel></a>'
    if row.need and row.grant_url:
        address, text = escape(row.grant_url), escape(row.need.button)
        return f'<a class="button small" href="{address}">{text}</a> {more}'
    if not (row.need and row.has_button):
        return more
    address, text = f"{url}?do={row.need.action}", escape(row.need.button)
    return f'<a class="button small" href="{address}" data-panel>{text}</a> {more}'
