"""Who may fetch a file: whoever may see a text that shows it.

The questions of a quiz follow the rules of classes, which lessons do not know, so the hook
`may_see_question_file` decides about their files.
"""

from django.db.models import Q

from labs.users import AnyUser
from lessons import hooks
from lessons.access import readers
from lessons.access.rights import may_write
from lessons.content.media import address_of, names_in
from lessons.content.pages import divide, section_at
from lessons.content.text import Text, parse
from lessons.media.folders import links_of
from lessons.models import Draft, Lesson, LessonRevision, QuestionVersion


def is_public(name: str) -> bool:
    return may_see(readers.VISITOR, name)


def may_see(user: AnyUser, name: str) -> bool:
    if may_write(user) and name not in list_private_files(user, name):
        return True
    naming = Lesson.objects.filter(published__source__contains=f"media:{name}")
    lessons = readers.keep_readable(user, naming.select_related("published"))
    if any(
        one.published and is_on_page(name, parse(one.published.source), user, one)
        for one in lessons
    ):
        return True
    return hooks.may_see_question_file(user, name)


def list_private_files(author: AnyUser, name: str = "") -> set[str]:
    """The files that only colleagues' unshared questions show, which are the only ones that an
    author cannot see. With a `name`, the result is right only about that file.
    """
    if author.is_superuser:
        return set()
    naming = Q(source__contains=f"media:{name}")
    versions = QuestionVersion.objects.filter(naming, question__stands_alone=True)
    visible = Q(question__owner=author) | Q(question__is_shared=True, question__is_withdrawn=False)
    private = names_in("\n".join(versions.exclude(visible).values_list("source", flat=True)))
    others = (versions.filter(visible), LessonRevision.objects.all(), Draft.objects.all())
    for texts in others if private else ():
        for source in texts.filter(naming).values_list("source", flat=True).iterator(20):
            private -= names_in(source)
    return private


def is_on_page(name: str, text: Text, user: AnyUser, lesson: Lesson) -> bool:
    """A lesson's page shows nothing of an exam, and only the title of another quiz."""
    starts = {quiz.line for quiz in text.quizzes}
    hidden = {line for span in text.spans if span.start in starts for line in span}
    lines = [link.line for link in links_of(text) if link.name == name and link.line not in hidden]
    lines += [one.line for one in text.quizzes if address_of(name) in one.title and not one.exam]
    pages = divide(text) if readers.is_waiting(user, lesson) else ()
    held = readers.list_anchors(readers.find_held_pages(user, lesson, pages), pages)
    return any(section_at(text, line) not in held for line in lines)
