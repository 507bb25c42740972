"""What keeps an instructor's private work private: holding a lesson back, and warnings of twins."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import Role, SchoolClass
from academy.planning import editing
from lessons.models import Audience, Lesson, Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.web.learning.small_course import write_lesson

pytestmark = pytest.mark.django_db
COPY = """\
:::{question} q-copy
:type: single
:points: 3
:concepts: majority
how many votes  make a *leader*
of five ?

- [x] {x} three. | Yes.
- [ ] {y} Five | No.
- [ ] {z} Two | No.
:::
"""
TWIN = "Readers can practise this question as q-votes in lesson 9.1"


def write_exam(question=COPY):
    return write_lesson("9.2", a=quiz_of(question).replace("check-9-1", "midterm\n:exam: true"))


def locate(page, number="9.2"):
    return reverse(f"admin:lessons_lesson_{page}", args=[Lesson.objects.get(number=number).pk])


def begin(client, number, audience=Audience.DATED):
    sent = {"number": number, "title": "Own", "audience": audience}
    client.post(reverse("admin:lessons_lesson_add"), sent)


def edit(client, number, source, action="publish"):
    form = client.get(address := locate("change", number)).context["form"].initial
    sent = {name: value for name, value in form.items() if value is not None}
    return client.post(address, sent | {"source": source, "action": action}, follow=True)


@pytest.fixture
def colleague(person):
    user = person("jo", is_staff=True)
    user.groups.add(Group.objects.get(name="Instructors"))
    return user


@pytest.fixture
def ines(as_user, instructor, lesson_source):
    revisions.take_file(lesson_source(number="8.5"))  # it teaches the questions' concept
    client = as_user(instructor)
    begin(client, "9.2")
    return client


def test_a_colleague_cannot_publish_it_in_any_way(ines, as_user, colleague):
    jo = as_user(colleague)
    assert edit(jo, "9.2", write_exam()).status_code == 403
    assert "ines is holding this lesson back" in edit(jo, "9.2", write_exam(), "save").text
    assert "Revision 1 is published" in edit(ines, "9.2", write_exam()).text
    assert edit(jo, "9.2", write_lesson("9.2")).status_code == 403
    for page, sent in [
        ("audience", {"audience": "everyone"}),
        ("revisions", {"restore": 1, "published": 1}),
        ("choose", {"choice": "file", "pending": 2, "published": 1}),
        ("withdraw", {"base": 1}),
    ]:
        assert jo.post(locate(page), sent).status_code == 403

    ines.post(locate("audience"), {"audience": "everyone"})
    assert jo.post(locate("withdraw"), {"base": 1}).status_code == 302
    assert ines.post(locate("withdraw"), {"base": 1, "again": 1}).status_code == 403
    assert Lesson.objects.get(number="9.2").published is None


def test_others_take_over_if_they_teach_together_or_the_holder_has_left(
    ines, as_user, instructor, colleague, administrator, taught
):
    def may_publish(user):
        return as_user(user).get(locate("audience")).status_code == 200

    assert may_publish(administrator) and not may_publish(colleague)
    shared = taught().memberships.create(
        user=colleague, role=Role.INSTRUCTOR, agreed_at=timezone.now()
    )
    assert may_publish(colleague)
    shared.delete()
    instructor.groups.clear()
    assert may_publish(colleague)


def test_a_colleagues_class_gets_it_only_once_it_is_shared(ines, as_user, colleague, taught):
    edit(ines, "9.2", write_exam())
    taught()
    jo, school = as_user(colleague), members.open_class(colleague, SchoolClass(name="Other"))
    week, home = (
        editing.start(school, None, timezone.localdate(), 1).weeks[0].pk,
        f"/classes/{school.pk}/",
    )
    quizzes = reverse("quiz_management:set", args=[school.pk], query={"kind": "exam"})
    for key in ("lesson:9.2", "page:9.2/a", "quiz:midterm"):
        sent = {"do": "add", "keys": key, "week": week}
        assert "holding back" in jo.post(f"{home}plan/", sent, follow=True).text
    assert "(exam" not in jo.get(f"{home}plan/add/?week={week}").text
    assert "(private" not in jo.get(quizzes).text
    ines.post(locate("audience"), {"audience": "classes"})
    assert "(private" in jo.get(quizzes).text
    assert "Added 1 item" in jo.post(f"{home}plan/", sent, follow=True).text


def test_an_upgrade_makes_the_first_author_the_holder(ines, instructor):
    Lesson.objects.update(held_by=None)
    import_module("lessons.migrations.0016_holders_and_twins").choose_holders(apps, None)
    assert [lesson.held_by for lesson in Lesson.objects.all()] == [None, instructor]


def test_a_copy_of_a_public_question_is_pointed_out_in_the_editor_and_the_class(ines, taught):
    revisions.take_file(write_lesson("9.1", a=quiz_of(VOTES)))
    assert TWIN not in edit(ines, "9.2", write_exam(COPY.replace("five ?", "7?")), "check").text
    for action in ("check", "publish"):
        assert TWIN in edit(ines, "9.2", write_exam(), action).text

    school, warning = taught(), "q-copy as q-votes in “9.1"
    editing.add(
        school, editing.start(school, None, timezone.localdate(), 1).weeks[0].pk, ["quiz:midterm"]
    )
    sent = {"do": "exam", "keys": "quiz:midterm"}
    assert warning in ines.post(f"/classes/{school.pk}/plan/", sent, follow=True).text
    overview = reverse("quiz_management:quizzes", args=[school.pk])
    assert warning in ines.get(overview).text
    past = timezone.now() - timedelta(minutes=1)
    Quiz.objects.get(name="midterm").schedules.update(opens_at=None, due_at=past, closes_at=past)
    assert warning not in ines.get(overview).text


def test_a_warning_reveals_no_private_question_of_a_colleague(ines, as_user, colleague):
    edit(ines, "9.2", write_exam())
    jo, public = as_user(colleague), write_lesson("9.1", a=quiz_of(VOTES))
    begin(jo, "9.1", Audience.EVERYONE)
    assert "q-copy" not in edit(jo, "9.1", public, "check").text
    assert "Your private question q-copy" in edit(ines, "9.1", public, "check").text
    jo.post(locate("audience", "9.1"), {"audience": "dated"})
    assert "is published" in edit(jo, "9.1", public).text
    assert "q-votes" not in edit(ines, "9.2", write_exam(), "check").text
