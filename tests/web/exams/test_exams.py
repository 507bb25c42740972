"""An exam from its draft to next term's copy. Ines instructs, and Alice and Bob are students."""

import re
from collections import Counter
from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role, SchoolClass
from academy.exams import editing, scope, setting, urls
from academy.exams.drafts import load_draft
from academy.exams.models import Exam
from academy.lti import content
from academy.planning import copies, removals, terms
from academy.planning import editing as planning
from academy.quiz_management import exam_names
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import QuizSchedule
from academy.site.refusals import Refused
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.item_bank import dealing, question_store
from lessons.item_bank.selection import Criteria
from lessons.models import Question, QuestionVersion, Quiz
from tests import exercise_cases, studio_cases
from tests.quiz_source import ELECT, ESSAY, ORDER, PAIRS, VOTES, WHICH, WORD, write_puzzle
from tests.tiers import repeats
from tests.web.exams.exam_steps import SET, locate, store_alone
from tests.web.exams.small_bank import publish, publish_small_bank, write_sum
from tests.web.learning.small_course import make_route
from tests.web.schedules.quiz_steps import set_for_class

pytestmark = pytest.mark.django_db


@pytest.fixture
def school(taught, alice, bob, monkeypatch):
    monkeypatch.setattr(editing, "generate_seed", lambda: "fixed")
    publish_small_bank()
    school = taught(alice, bob)
    route = make_route("short", "page 9.1/a", "page 9.2/a", "page 9.3/a")
    planning.start(school, route, timezone.now().date(), 3)
    return school


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def exam(school, instructor):
    """One pool of three questions for each week."""
    parts = [week.make_part(week.pages) for week in scope.list_weeks(school)]
    return editing.create_exam(school, instructor, title="Midterm", minutes=6, parts=parts)


def read(exam):
    exam.refresh_from_db()
    return load_draft(exam, exam.school_class.created_by)


def list_pools(exam):
    return [sorted(row.uids) for row in read(exam).rows]


def copy_class(school):
    first_day = date(timezone.now().year + 1, 9, 1)
    return copies.copy(school, school.created_by, name="Next", opens_on=first_day, time_zone="UTC")


def count_points(attempt):
    return sum(item.question_version.points for item in attempt.items.all())


def test_a_draft_is_spread_over_its_weeks_and_prefers_variants(school, ines):
    sent = {"title": "<b>Mid</b>", "minutes": 8, "weeks": ["Week 1", "Week 2"]}
    page = ines.post(reverse("exams:new", args=[school.pk]), sent, follow=True)
    draft = page.context["draft"]
    assert Counter(asked.part for asked in draft.sample) == {"Week 1": 2, "Week 2": 2}
    assert (draft.estimated_minutes, draft.memorisable_percent) == (7, 0)
    assert sum(len(row.pool) for row in draft.rows) == len(draft.questions) == 6
    assert len(draft.covered_concepts) == 2 and "<b>Mid" not in page.text


def test_a_class_without_a_plan_chooses_pages_and_is_told_what_runs_short(school, taught, ines):
    new, sent = reverse("exams:new", args=[taught(name="Other").pk]), {"title": "A", "minutes": 45}
    assert "Choose at least one" in ines.post(new, sent).text
    assert ines.post(new, sent | {"pages": "9.9/a"}).status_code == 422
    page = ines.post(new, sent | {"pages": "9.1/a"}, follow=True)
    assert "can be practised" not in page.text and "do not fill the time" in page.text
    assert "Asked three times or more" in page.text


@pytest.mark.full
def test_an_exam_of_practical_work_fills_its_hour_and_names_its_public_tasks(
    school, instructor, ines
):
    exam = editing.create_exam(school, instructor, title="Final", minutes=60, parts=[])

    def add(uid, text):
        question_store.store_questions(None, [question_store.read_block(text)[0]])
        Question.objects.filter(uid=uid).update(
            stands_alone=True, is_private=True, owner=instructor
        )
        ines.post(locate(exam, "add"), {"uid": uid})
        return ines.get(locate(exam)).text

    assert "public task" not in add(studio_cases.SLUG, studio_cases.QUESTION)
    page = add("q-code", exercise_cases.question())
    assert "practise a public task" in page and "stays unseen" not in page
    text = exercise_cases.question("design", "").replace(":design: ", ":brief: ticket-sale")
    page = add("q-sale", text.replace("q-code", "q-sale"))
    assert "stays unseen" in page and "stays unseen" in ines.get(locate(exam, "set")).text
    assert read(exam).estimated_minutes == 60
    assert "do not fill the time" not in page and "misses the aim" not in page


def test_questions_are_pinned_swapped_removed_and_added(exam, instructor, ines):
    store_alone("q-2-own", instructor, pages=["9.2/a"])
    edit, (first, second, third) = locate(exam, "edit"), (slot["id"] for slot in exam.slots)
    assert ines.post(edit, {"pin": "q-1-b"}).url.endswith(first)
    ines.post(edit, {"do": "swap", "slot": second})
    ines.post(edit, {"do": "remove", "slot": third})
    assert "no longer in" in ines.post(edit, {"do": "remove", "slot": third}, follow=True).text
    assert list_pools(exam) == [["q-1-b"], ["q-2-own"]]
    results = ines.get(locate(exam, "add"), {"words": "FIXED", "concept": "majority"})
    assert [found.uid for found in results.context["candidates"]] == ["q-1-fixed"]
    for _ in range(2):
        ines.post(locate(exam, "add"), {"uid": "q-1-fixed"})
    ines.post(edit, {"do": "draw"})
    assert list_pools(exam)[:2] == [["q-1-b"], ["q-1-fixed"]] and len(exam.slots) == 3
    ines.post(edit, {"do": "unpin", "slot": first})
    assert list_pools(exam)[0] == ["q-1-a", "q-1-b", "q-1-c"]
    ines.post(locate(exam, "add") + "?concept=majority&difficulty=medium", {"draw": ""})
    assert len(read(exam).sample) == 4
    ines.post(edit, {"do": "delete"})
    assert not Exam.objects.exists()


def test_a_swap_leaves_no_week_without_a_question(exam, instructor):
    store_alone("q-2-own", instructor, pages=["9.2/a"])
    editing.pin_question(exam, instructor, "q-1-b")
    slots = read(exam).exam.slots
    for seed in range(repeats(10, 40)):
        Exam.objects.update(seed=seed, slots=slots, rejected=[])
        editing.swap_slot(Exam.objects.get(), instructor, slots[1]["id"])
        assert list_pools(exam)[1] == ["q-2-own"], seed


@pytest.mark.full
def test_only_a_search_finds_own_questions_without_pages(exam, instructor, ines, bob):
    store_alone("q-own", instructor, pages=[], difficulty="easy")
    store_alone("q-later", instructor, pages=["9.3/b"], difficulty="easy")
    store_alone("q-shared", bob, pages=[], difficulty="easy", is_shared=True)
    editing.change_outline(exam, instructor, title="Long", minutes=60, parts=exam.parts)
    assert "q-own" not in read(exam).questions
    search = locate(exam, "add") + "?difficulty=easy"
    assert [found.uid for found in ines.get(search).context["candidates"]] == ["q-own"]
    ines.post(search, {"draw": ""})
    assert list_pools(exam)[-1] == ["q-own"]


@pytest.mark.full
def test_the_plan_warns_of_the_pages_that_an_exam_needs(exam, school, ines, monkeypatch):
    def list_missing():
        plan = ines.get(f"/classes/{school.pk}/plan/")
        key = f"quiz:{read(exam).schedule.quiz.name}"
        needs = plan.context["prerequisites"]
        return [need.key for need in needs if key in (need.entry.key, *need.others)]

    ines.post(locate(exam, "set"), SET)
    elsewhere = Concept(slug="majority", name="Majority", lesson="9.3", section="b", definition="")
    monkeypatch.setattr(own_concepts, "list_concepts", lambda: [elsewhere])
    assert list_missing() == []
    Question.objects.filter(uid="q-1-a").update(pages=["9.1/a", "9.2/b"])
    assert list_missing() == ["page:9.2/b"]


def test_draws_neither_repeat_a_question_nor_run_short(taught, instructor, ines):
    publish(1, write_sum("q-a", "majority, cache-layers"), write_sum("q-b", points=2))
    exam = Exam.objects.create(school_class=taught(), title="Midterm", minutes=5)
    editing.add_draw(exam, instructor, Criteria(concepts=["majority"]))
    assert list_pools(exam) == [["q-a"]]
    editing.add_draw(exam, instructor, Criteria(concepts=["cache-layers"]))
    assert list_pools(exam) == [["q-b"], ["q-a"]]
    with pytest.raises(Refused, match="No question that fits"):
        editing.add_draw(exam, instructor, Criteria(concepts=["majority"]))
    editing.add_question(exam, instructor, "q-a")
    assert "Question 2 has nothing left to draw" in ines.post(locate(exam, "set"), SET).text
    assert not QuizSchedule.objects.exists() and not exam.school_class.categories.filter(
        name="Papers"
    )


@pytest.mark.quick
def test_a_set_exam_is_a_quiz_of_the_class(exam, school, ines, as_user, alice):
    past = SET["opens_at"].replace("T09", "T10")
    for wrong in ({"closes_at": past}, {"opens_at": ""}, {"category_name": ""}):
        assert ines.post(locate(exam, "set"), SET | wrong).status_code == 422
    for _ in range(2):
        ines.post(locate(exam, "set"), SET)
    schedule, hers = QuizSchedule.objects.get(), as_user(alice)
    assert (schedule.attempts_max, schedule.time_limit_s) == (1, 2700)
    assert (schedule.column.category.name, schedule.column.category.weight) == ("Papers", 30)
    assert "Midterm" in [item.title for item in content.offered(school.pk)["Quizzes"]]
    quiz_url, root = f"/quizzes/{schedule.quiz.name}/", f"/classes/{school.pk}/"
    assert hers.post(f"{quiz_url}begin/").url == quiz_url  # it has no practice
    attempt = hers.post(f"{quiz_url}begin/", {"class": school.pk}, follow=True).context["attempt"]
    sent = {"submit_key": attempt.submit_key, "do": "submit", "sure": 1}
    for item in attempt.items.all():
        key = question_store.load_question(item.question_version, item.dealt).items[0].text
        sent |= {f"q{item.slot}-value": key, f"q{item.slot}-rev": 0}
    hers.post(f"/attempts/{attempt.pk}/submit/", sent)
    marks.grade_answers(attempt.pk, one_replay=False)
    assert schedule.column.events.last().points == 50
    hers.post("/calendar/")
    feed = hers.get("/calendar/").context["address"]
    for url in (quiz_url, f"/attempts/{attempt.pk}/", "/quizzes/", root, f"{root}marks/", feed):
        text = hers.get(url).text
        assert "Midterm" in text and "Count on by seven" not in text, url
    assert {hers.get(url).status_code for url in ("/", "/path/")} == {200}
    for url in list_linked_pages(ines, root):
        assert ines.get(url, follow=True).status_code == 200, url
    refused = ines.post(locate(exam, "edit"), {"do": "draw"}, follow=True)
    assert "Somebody has begun" in str(*refused.context["messages"])


def list_linked_pages(client, root):
    """One page of each kind that links lead to in the class."""
    queue, seen = [root], set()
    for url in queue:
        response = client.get(url, follow=True)
        html = response.text if "html" in response["Content-Type"] else ""
        for link in re.findall(rf'href="({root}[^"?#]*)"', html):
            if (shape := re.sub(r"q-\d-\w+|\d+", "", link)) not in seen:
                seen.add(shape)
                queue.append(link)
    return queue


@pytest.mark.quick
def test_only_the_instructors_of_its_class_see_it(exam, instructor, as_user, person, alice, bob):
    schedule = setting.set_exam(exam, instructor, rules={})
    charlie = person("charlie", is_staff=True)
    charlie.groups.set(instructor.groups.all())
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    other = members.open_class(charlie, SchoolClass(name="His"))
    values = {"pk": exam.school_class_id, "exam_id": exam.pk, "schedule": schedule.pk}
    values["name"] = "check-9-1"
    for user, status in ((alice, 403), (bob, 403), (charlie, 404)):
        client = as_user(user)
        for route in urls.urlpatterns:
            if user == bob and route.name == "puzzles":  # assistants mark papers too
                continue
            url = reverse(f"exams:{route.name}", args=[*map(values.get, route.pattern.converters)])
            assert {client.get(url).status_code, client.post(url).status_code} - {405} == {status}
    assert client.get(reverse("exams:exam", args=[other.pk, exam.pk])).status_code == 404
    assert client.get(f"/quizzes/{schedule.quiz.name}/").status_code == 404
    assert "Midterm" not in client.get(f"/classes/{other.pk}/quizzes/set/").text
    assert "Midterm" not in str(content.offered(other.pk))
    store_alone("q-his", charlie)
    with pytest.raises(Refused, match="no such question"):
        editing.add_question(exam, instructor, "q-his")


def test_the_bank_changes_under_a_set_exam(exam, school, instructor, person, alice, bob):
    colleague = person("carol")
    store_alone("q-withdrawn", colleague, is_shared=True)
    store_alone("q-shared-later", colleague)
    editing.add_question(exam, instructor, "q-withdrawn")
    editing.unpin_slot(exam, instructor, exam.slots[-1]["id"])
    editing.pin_question(exam, instructor, "q-1-a")
    quiz, pools = setting.set_exam(exam, instructor, rules={}).quiz, list_pools(exam)
    first = lifecycle.begin(alice, quiz, school)

    publish(1, write_sum("q-1-a", points=9))
    Question.objects.filter(uid="q-withdrawn").update(is_withdrawn=True)
    Question.objects.filter(uid="q-shared-later").update(is_shared=True)
    next_term = copy_class(school)
    members.enrol(next_term, bob, JoinMethod.CODE)
    attempts = (first, lifecycle.begin(bob, quiz, school), lifecycle.begin(bob, quiz, next_term))
    assert {*map(count_points, attempts), read(exam).points} == {7}
    assert list_pools(exam) == list_pools(next_term.exams.get()) == pools


def test_a_draft_follows_the_bank(exam, instructor):
    editing.add_question(exam, instructor, "q-1-fixed")
    publish(1, write_sum("q-1-a", points=9), write_sum("q-1-b"), write_sum("q-1-c"))
    assert list_pools(exam)[0] in (["q-1-a"], ["q-1-b", "q-1-c"])
    with pytest.raises(Refused, match="Question 4 has been withdrawn"):
        setting.set_exam(exam, instructor, rules={})


def test_changing_next_terms_exam_leaves_the_original(exam, school, instructor, ines):
    original = setting.set_exam(exam, instructor, rules={})
    planning.lock_term(school)
    copied = copy_class(school).exams.get()
    ines.post(locate(copied, "outline"), {"title": "Final", "minutes": 8, "weeks": "Week 1"})
    changed = read(copied).schedule
    assert (changed.column.title, changed.time_limit_s, changed.quiz.size) == ("Final", 480, 3)
    assert read(exam).schedule.quiz.slots == original.quiz.slots
    assert not any(entry.is_missing for entry in terms.load_term(copied.school_class).entries)
    old, new = original.quiz.name, changed.quiz.name
    assert exam_names.find_successor(old, copied.school_class_id) == new != old
    assert content.name_resource(old) == content.name_resource(new)


def test_an_attempt_that_waited_for_a_change_gets_the_new_paper(exam, school, instructor, alice):
    stale = setting.set_exam(exam, instructor, rules={}).quiz
    editing.add_question(exam, instructor, "q-1-fixed")
    assert lifecycle.begin(alice, stale, school).items.count() == 4


def test_removing_it_makes_it_a_draft_unless_it_was_taken(exam, school, instructor, ines, alice):
    schedule = setting.set_exam(exam, instructor, rules={})
    key = planning.lock_term(school).find(terms.make_key(schedule)).key
    with pytest.raises(Refused, match="is an exam"):
        planning.set_status(school, key, "optional")
    ines.post(reverse("quiz_management:remove", args=[school.pk, schedule.pk]))
    assert read(exam).schedule is None and terms.load_term(school).find(key) is None
    lifecycle.begin(alice, setting.set_exam(exam, instructor, rules={}).quiz, school)
    removals.remove(school, [key])
    ines.post(locate(exam, "edit"), {"do": "grade"})
    assert terms.load_term(school).find(key).status == "exam"


def test_printed_versions_differ_and_outlast_changes(exam, instructor, ines):
    def show(name, **query):
        return ines.get(locate(exam, name), query).text.partition("<main")[2]

    def list_sums(html):
        return tuple(re.findall(r"In (\S+), what is (\d+)", html))

    publish(4, VOTES, WHICH, WORD, PAIRS, ORDER, ESSAY, ELECT)
    for question in Question.objects.filter(lesson__number="9.4"):
        editing.add_question(exam, instructor, question.uid)
    assert len({list_sums(show("preview", student=n, key=1)) for n in (1, 2, 3)}) == 3
    for count in (2, 2, 99):
        ines.post(locate(exam, "print"), {"count": count})
    assert exam.papers.count() == 2 and "1 question of this exam cannot" in show("print")
    paper, key = show("papers", version=1), show("keys", version=1)
    assert list_sums(paper) == list_sums(key) != list_sums(show("papers", version=2))
    assert all(f"<b>{int(n) + 7}</b>" in key for _, n in list_sums(paper))
    answers = key.partition("exam-answers")[2].partition("</table>")[0]
    assert all(str(int(n) + 7) in answers.split() for _, n in list_sums(paper))
    assert answers.count("See the question below") == 1 and "exam-answers" not in paper
    assert "answer-key" not in paper and "Count on by seven" not in paper
    for version_id, dealt in exam.papers.first().items:
        if variant := dealing.get_variant_id(dealt):
            question = QuestionVersion.objects.get(pk=version_id).question
            assert dealing.find_purpose(question, variant) == dealing.Purpose.MARKS
    publish(1, write_sum("q-1-a", varies=False))
    assert (show("papers", version=1), show("keys", version=1)) == (paper, key)
    assert "has changed since" in show("print")
    for name in ("papers", "preview"):
        assert (
            ines.get(locate(exam, name), {"version": "9" * 12, "student": "x"}).status_code == 404
        )


@pytest.mark.full
def test_queries_do_not_grow_with_the_questions(exam, instructor, ines):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            for name in ("exam", "preview", "add"):
                ines.get(locate(exam, name))
        return len(queries)

    before = min(count_queries(), count_queries())
    editing.change_outline(exam, instructor, title="Long", minutes=30, parts=exam.parts)
    assert len(exam.slots) == 9 and count_queries() == before


def test_a_copy_gets_todays_questions_of_a_lessons_quiz(school):
    quiz = Quiz.objects.get(name="check-9-2")
    set_for_class(school, quiz, kept_versions={"q-2-a": 1}, kept_slots=quiz.slots[:1])
    copied = copy_class(school).quiz_schedules.get()
    assert (copied.kept_versions, copied.kept_slots) == ({}, None)


@pytest.mark.full
def test_a_draft_of_calculations_says_so_and_a_puzzle_balances_and_prints(exam, instructor, ines):
    assert "misses the aim" in ines.get(locate(exam), follow=True).text
    publish(4, write_puzzle(), VOTES.replace(":points:", ":asks-for: reasoning\n:points:"))
    exam.slots = exam.slots[:1]
    exam.save()
    for question in Question.objects.filter(lesson__number="9.4"):
        editing.add_question(exam, instructor, question.uid)
    assert [asked.skill for asked in load_draft(exam, instructor).sample][1:] == ["reasoning"] * 2
    assert "misses the aim" not in ines.get(locate(exam), follow=True).text
    ines.post(locate(exam, "print"), {"count": 1})
    paper, key = (ines.get(locate(exam, name), {"version": 1}).text for name in ("papers", "keys"))
    assert 'data-letter="A"' in paper and "Your answer as letters" in paper
    assert "any other answer that works" in key and "answer-key" not in paper
