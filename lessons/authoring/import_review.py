"""The review of what imports have left out of a lesson.

The omissions are kept beside the lesson and not in its draft, so no text has them unless its author
ticks them. A section or a slide that the author unticks joins them. Publishing deletes the others,
with their pictures.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from textwrap import dedent
from typing import Any
from uuid import uuid4

import msgspec
from django.db import transaction
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from labs.users import LoggedInRequest, User, require_user
from lessons.authoring import import_parts
from lessons.authoring.import_parts import Part
from lessons.authoring.page_editor import pieces, versions, views
from lessons.authoring.question_forms import as_editor_view
from lessons.content.media import names_in
from lessons.content.text import EXPLICIT_ID
from lessons.models import Draft, Lesson, LessonRevision, MediaFile, QuestionVersion
from lessons.pasting import omissions
from lessons.pasting.omissions import Omission, Place

IMPORTS_MAX = 20
FRONT_MATTER = re.compile(r"\A---\n(?:.*\n)*?---\n")
HEADING_ID = re.compile(EXPLICIT_ID.pattern.replace(r"\s*", " *"), re.MULTILINE)


class Import(msgspec.Struct, kw_only=True):
    """An entry of `Lesson.recent_imports`."""

    omissions: list[Omission]
    id: str = ""
    author: int | None = None  # None in the entries of release 0.8, which are for any author
    is_seen: bool = False

    def is_for(self, user: User) -> bool:
        return self.author in (None, user.pk)


def load_imports(entries: Iterable[dict[str, Any]]) -> list[Import]:
    """Release 0.8 stored only `slides`, each between the names of its neighbours' pictures."""
    imports = []
    for n, entry in enumerate(entries):
        slides = [one | {"source": f"\n\n{one['source']}"} for one in entry.get("slides", ())]
        imports.append(msgspec.convert({"omissions": slides, "id": str(n)} | entry, Import))
    return [one for one in imports if one.omissions or one.author]


def lock_imports(number: str) -> list[Import]:
    rows = Lesson.objects.select_for_update().filter(number=number)
    return load_imports(rows.values_list("recent_imports", flat=True).first() or [])


def store_imports(number: str, kept: Sequence[Import], dropped: Sequence[Import] = ()) -> None:
    Lesson.objects.filter(number=number).update(recent_imports=msgspec.to_builtins(kept))
    sources = (one.source + one.footnotes for entry in dropped for one in entry.omissions)
    delete_unused_files(names_in(" ".join(sources)))


def delete_unused_files(names: set[str]) -> None:
    if not names:
        return
    pattern = "|".join(map(re.escape, names))
    for model in (LessonRevision, Draft, QuestionVersion):
        using = model.objects.filter(source__regex=pattern).values_list("source", flat=True)
        for source in using.iterator(20):
            names -= names_in(source)
    waiting = Lesson.objects.exclude(recent_imports=[]).values_list("recent_imports", flat=True)
    names -= names_in(" ".join(map(str, waiting)))
    MediaFile.objects.filter(name__in=names).defer("data").delete()


@transaction.atomic
def record_import(number: str, author: User, left_out: list[Omission]) -> str:
    """Returns its id. Stores nothing if there is no such lesson. One that left nothing out can
    still be reviewed, but its review does not open by itself.
    """
    earlier = [one for one in lock_imports(number) if one.omissions != left_out]
    imports = [*earlier, Import(omissions=left_out, id=uuid4().hex, author=author.pk)]
    store_imports(number, imports[-IMPORTS_MAX:], imports[:-IMPORTS_MAX])
    return imports[-1].id


def record_insertion(request: HttpRequest, left_out: list[Omission]) -> str:
    """For an upload of the editor, which names its `lesson`."""
    number = request.POST.get("lesson", "").replace("\0", "")
    return record_import(number, require_user(request.user), left_out) if left_out else ""


@transaction.atomic
def merge_imports(number: str, author: User, left_out: list[Omission]) -> Import:
    """Replaces the author's imports with one, so that their omissions keep one order."""
    merged = Import(omissions=left_out, id=uuid4().hex, author=author.pk, is_seen=True)
    store_imports(
        number, [*(one for one in lock_imports(number) if not one.is_for(author)), merged]
    )
    return merged


@transaction.atomic
def forget_import(number: str, author: User, id: str) -> None:
    imports = lock_imports(number)
    dropped = [one for one in imports if one.id == id and one.is_for(author)]
    store_imports(number, [one for one in imports if one not in dropped], dropped)


@transaction.atomic
def forget_imports(lesson: Lesson, author: User) -> None:
    """Those of a colleague stay for as long as their draft does."""
    imports = lock_imports(lesson.number)
    others = set(lesson.drafts.exclude(author=author).values_list("author", flat=True))
    kept = [one for one in imports if one.author in others]
    if imports or lesson.recent_imports:
        store_imports(lesson.number, kept, [one for one in imports if one.author not in others])


@transaction.atomic
def mark_seen(lesson: Lesson, user: User) -> list[Import]:
    """Returns the user's imports."""
    imports = lock_imports(lesson.number)
    own = [one for one in imports if one.is_for(user)]
    if not all(one.is_seen for one in own):
        for one in own:
            one.is_seen = True
        store_imports(lesson.number, imports)
    return own


def list_imports(lesson: Lesson, user: User) -> list[Import]:
    return [one for one in load_imports(lesson.recent_imports) if one.is_for(user)]


def list_unseen(lesson: Lesson, user: User) -> list[Omission]:
    unseen = (entry for entry in list_imports(lesson, user) if not entry.is_seen)
    return [omission for entry in unseen for omission in entry.omissions]


def locate_all(source: str, imports: Iterable[Import]) -> dict[str, Place]:
    """By the id that the review gives each, in the order of the text."""
    places = {
        f"{entry.id}-{place.id}": place
        for entry in imports
        for place in omissions.locate(source, entry.omissions)
    }
    return dict(sorted(places.items(), key=lambda item: item[1].start))


def render_text(markdown: str) -> str:
    words = versions.FOOTNOTE_LABEL.sub("", HEADING_ID.sub("", markdown))
    return pieces.render_prose(dedent(words.strip("\n").removeprefix("\\\n")))


def draw_rows(source: str, places: dict[str, Place]) -> Iterator[dict[str, Any]]:
    """The text as readers get it, with a tick for each section and slide, and between them each
    omission with its tick.
    """
    head = FRONT_MATTER.match(source)
    position = head.end() if head else 0
    parts = import_parts.find_parts(source, list(places.values()))
    tick: dict[str, str] = {}
    stops: dict[str, Place | Part] = {**places, **parts}
    for id, place in sorted(stops.items(), key=lambda stop: stop[1].start):
        if tick or source[position : place.start].strip():
            yield {"html": render_text(source[position : place.start]), **tick}
        if isinstance(place, Part):
            tick = {"part": id, "kind": place.kind, "title": place.title}
            position = max(position, place.start)
            continue
        omission, tick = place.omission, {}
        yield {
            "id": id,
            "reason": omission.reason,
            "html": render_text(omission.source + omission.footnotes),
            "instead": render_text(omission.replaces),
        }
        position = max(position, place.end)
    yield {"html": render_text(source[position:]), **tick}


@as_editor_view
def review_imports(request: LoggedInRequest) -> dict[str, Any]:
    """Gives the `source` with the omission or part `toggled` put in or taken out, its id from now
    on, whether each omission is `ticked`, and the `rows` unless the page has `drawn` the same ones.
    """
    lesson = get_object_or_404(Lesson, number=request.POST["number"])
    source, imports = views.get_text(request), mark_seen(lesson, request.user)
    places = locate_all(source, imports)
    if place := places.get(toggled := request.POST.get("toggled", "")):
        source = import_parts.follow_pages(omissions.toggle(source, place), place)
    elif toggled and (part := import_parts.find_parts(source, [*places.values()]).get(toggled)):
        source, left_out, index = import_parts.take_out(source, part, [*places.values()])
        imports = [merge_imports(lesson.number, request.user, left_out)]
        toggled = f"{imports[0].id}-{index}"
    places = locate_all(source, imports)
    is_drawn = request.POST.get("drawn") == " ".join(places)
    return {
        "source": source,
        "toggled": toggled,
        "ticked": {id: place.is_back for id, place in places.items()},
        "rows": None if is_drawn else list(draw_rows(source, places)),
    }


@as_editor_view
def screen_paste(request: LoggedInRequest) -> dict[str, Any]:
    """Gives the `source` without what is private in the `rows` that were pasted as Markdown.
    They may take the place of an import that was `undone`.
    """
    from lessons.pasting import gate  # Django's setup should not build its parser

    first, last = msgspec.json.decode(request.POST.get("rows", ""), type=tuple[int, int])
    source, left_out = gate.screen_lines(views.get_text(request), first, last)
    if undone := request.POST.get("undone"):
        forget_import(request.POST["number"], request.user, undone)
    if left_out:
        record_import(request.POST["number"], request.user, left_out)
    return {"source": source, "omitted": len(left_out)}
