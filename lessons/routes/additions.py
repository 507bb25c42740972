"""Keeps a route whole when its pages change, although the site cannot write to the route's file.

A page that is cut from one on a route follows it there. The lesson stores these additions under
the lines that the route had for it, so they lapse once somebody edits those lines, unless the
route keeps them as its former pages.
"""

from collections.abc import Iterator, Mapping, Sequence

from lessons.content.course_files import is_shipped_text
from lessons.content.page_changes import Comparison
from lessons.content.route_lines import Line
from lessons.content.text import parse
from lessons.course import outlines
from lessons.course.addresses import resolve_page
from lessons.course.outlines import Shape
from lessons.models import Lesson, LessonRevision
from lessons.routes import files
from lessons.routes.files import Route


def update_lines(route: Route, shapes: Mapping[str, Shape]) -> Iterator[Line]:
    """The lines with the names that their pages have now, and with the additions."""
    for line in route.lines:
        if line.kind != "page":
            yield line
            continue
        for name in follow_line(line, route, shapes):
            if name == line.name or Line("page", name) not in route.lines:
                yield Line("page", name)


def follow_line(line: Line, route: Route, shapes: Mapping[str, Shape]) -> list[str]:
    former = (edition.pages for edition in reversed(route.former_editions) if edition.pages)
    keys = [make_key(line, lines) for lines in (route.lines, *former)]
    stored = (shape.route_additions for shape in shapes.values())
    newest = (next((by_key[key] for key in keys if key in by_key), []) for by_key in stored)
    added = (name for names in newest for name in names)
    return [resolve_page(shapes, name) or name for name in (line.name, *added)]


def make_key(line: Line, lines: Sequence[Line]) -> str:
    prefix = line.name.partition("/")[0] + "/"
    ids = [other.name.removeprefix(prefix) for other in lines if other.name.startswith(prefix)]
    return " ".join([line.name, *ids])


def extend_routes(
    lesson: Lesson, old: LessonRevision, new: LessonRevision, comparison: Comparison
) -> dict[str, list[str]]:
    """Returns the lesson's additions after this change."""
    additions = dict(lesson.route_additions)
    parts = {change.old.name: change.parts for change in comparison.changes if change.parts}
    if not parts:
        return additions
    shape = outlines.add_history(outlines.build_shape(parse(old.source)), lesson)
    shapes = outlines.load_shapes() | {lesson.number: shape}
    for route in list_following_routes(new.source):
        for line in route.lines:
            names = follow_line(line, route, shapes) if line.kind == "page" else []
            if parts.keys() & names:
                groups = ([name, *(part.name for part in parts.get(name, ()))] for name in names)
                pages = [name for group in groups for name in group]
                additions[make_key(line, route.lines)] = pages[1:]
    return additions


def list_following_routes(source: str) -> list[Route]:
    """The project's routes are written for its lessons as shipped, so those need no additions."""
    paths = files.FOLDER.glob("*.yaml") if is_shipped_text(source) else ()
    built_in = [path.stem for path in paths if not files.is_replaced(path.stem)]
    return [route for route in files.list_routes().values() if route.slug not in built_in]
