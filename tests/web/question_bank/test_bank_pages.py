"""The question bank: Ines owns questions, Carl is her colleague, and Alice is a student."""

import base64
import json
import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod
from academy.form_drafts import store as form_drafts
from academy.privacy import erasure, export
from academy.question_bank import tryouts
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from lessons.authoring import checklist
from lessons.item_bank import dealing, question_store, selection
from lessons.media import store
from lessons.models import Question
from lessons.publishing import revisions
from tests.quiz_source import ESSAY, QUIZ, TRUTH, UPLOAD, VOTES, quiz_of
from tests.web.exams.small_bank import publish, write_sum
from tests.web.question_bank.bank_steps import PROMPT, fill_form, set_exam, write_question


def locate(question):
    return f"/bank/questions/{question.uid}/"


def search(client, **query):
    return [question.uid for question in client.get("/bank/", query).context["found"]]


def change(client, question, how):
    client.post("/bank/change/", {"uid": question.uid, "change": how})


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def colleague(person, instructor):
    user = person("carl", is_staff=True)
    user.groups.set(instructor.groups.all())
    return user


@pytest.fixture
def carl(as_user, colleague):
    return as_user(colleague)


@pytest.mark.full
def test_filters_find_questions_with_a_fixed_number_of_queries(ines, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    own = write_question(ines, **{"difficulty-level": "hard"}).uid
    assert search(ines) == [own, "q-votes"]
    mine = {"words": "TRIP way", "difficulty": "hard", "key": "variants", "source": "mine"}
    page = selection.map_sections()["9.1/second-idea"]
    others = {"concept": "majority", "type": "single", "needs": page, "source": "shared"}
    for filters, uid in ((mine, own), (others, "q-votes")):
        for name, value in filters.items():
            assert search(ines, **{name: value}) == [uid], name
    assert search(ines, type="oral", page="x") == []
    counts = []
    for _ in range(2):
        write_question(ines)
        with CaptureQueriesContext(connection) as queries:
            search(ines)
        counts.append(len(queries))
    assert counts[0] == counts[1]


@pytest.mark.quick
def test_a_tryout_checks_a_practice_variant_without_an_attempt(ines):
    question = write_question(ines)
    ids = {tryouts.deal_tryout(question.current, n).variant_id for n in range(20)}
    assert len(ids) > 1 and {dealing.find_purpose(question, id) for id in ids} == {"practice"}
    page = ines.get(f"{locate(question)}?variant=3")
    ms = int(re.search(r"<p>One way takes (\d+)", page.text)[1])
    for typed, points in ((2 * ms, 1), (ms, 0), ("long", None)):
        posted = {"q1-value": typed}
        checked = ines.post(f"{locate(question)}?variant=3", posted).context["tryout"]
        assert checked.points == points and bool(checked.error) == (points is None)
    assert not Attempt.objects.exists()


@pytest.mark.full
def test_questions_of_many_types_can_be_shown_and_copied(ines, lesson_source):
    more = {
        "exercise": ":exercise: echo",
        "design": ":brief: ticket-sale",
        "oncall": ":incident: shop\n:mark: diagnosis",
        "challenge": ":lab: raft\n:challenge: elect-after-crash",
    }
    blocks = [
        f":::{{question}} q-{kind}\n:type: {kind}\n:points: 1\n{options}\nDo it.\n:::\n"
        for kind, options in more.items()
    ]
    second = quiz_of(TRUTH, ESSAY, UPLOAD, *blocks).replace("check-9-1", "more")
    revisions.take_file(lesson_source(extra=QUIZ + second))
    for original in list(Question.objects.all()):
        assert ines.post(locate(original)).status_code == 200
        opened = ines.post("/bank/open/", {"uid": original.uid}).json()["question"]
        saved = ines.post("/bank/save/", {"question": json.dumps(opened)}).json()
        assert "gives its answer away" in ines.get(saved["url"]).text
        copy = Question.objects.latest("pk")
        assert copy.current.key == original.current.key and copy.pages and copy.is_private


def test_colleagues_see_a_question_and_its_picture_only_while_it_is_shared(ines, carl, client):
    name = store.put("ring.png", b"picture", 1, 1)
    question = write_question(ines, prompt=f"![A ring](media:{name})\n\n{PROMPT}")

    def sees(reader):
        [seen] = {
            reader.get(locate(question)).status_code == 200,
            reader.post("/bank/open/", {"uid": question.uid}).status_code == 200,
            reader.post("/bank/export/", {"format": "gift"}).status_code == 200,
            reader.get(f"/media/{name}").status_code == 200,
            name in reader.get("/admin/lessons/mediafile/").text,
        }
        return seen

    change(carl, question, "share")
    assert sees(ines) and not sees(carl)
    change(ines, question, "share")
    assert sees(carl) and not sees(client) and not selection.select_public().exists()
    edit = {"uid": question.uid, "base": 1, "question": fill_form()}
    assert carl.post("/bank/save/", edit).status_code == 404
    change(ines, question, "withdraw")
    assert not sees(carl) and not search(ines) and search(ines, source="withdrawn")
    change(ines, question, "restore")
    assert search(carl, source="shared") == [question.uid]


@pytest.mark.quick
def test_students_are_refused(ines, as_user, alice):
    question, student = write_question(ines), as_user(alice)
    assert student.get("/bank/").status_code == student.get(locate(question)).status_code == 403
    for action in ("change", "open", "save", "import", "export", "borrowable", "candidates"):
        assert student.post(f"/bank/{action}/", {"uid": question.uid}).status_code == 403


def test_a_colleague_sees_no_exam_and_as_its_student_no_question(ines, carl, colleague, taught):
    question = write_question(ines)
    change(ines, question, "share")
    schedule = set_exam(question, taught())
    assert "Midterm" in ines.get(locate(question)).text
    assert search(carl) and "Midterm" not in carl.get(locate(question)).text
    members.enrol(schedule.school_class, colleague, JoinMethod.CODE)
    assert not search(carl) and carl.get(locate(question)).status_code == 404


def test_an_edit_makes_a_version_which_an_older_tab_cannot_overwrite(ines):
    question = write_question(ines)

    def edit(base, **fields):
        posted = {"uid": question.uid, "base": base, "question": fill_form(**fields)}
        return ines.post("/bank/save/", posted)

    assert edit(1, points="2").status_code == 200
    assert "another tab" in edit(1, points="3").text
    assert "keeps its type" in edit(2, type="short").text
    assert list(question.versions.values_list("points", flat=True)) == [1, 2]
    assert "You are looking at version 1" in ines.get(locate(question), {"version": 1}).text


def test_saving_runs_the_checks_of_publishing(ines, lesson):
    for fields, message in (
        ({"key": "{{ max(ms, 50) }}"}, "would count as the right answer"),
        ({"concepts": "luck"}, "no concept"),
        ({"needs-pages": "9.1/nowhere"}, "does not exist"),
        ({"prompt": f"{PROMPT} ![x](media:lost.png)"}, "is missing"),
    ):
        assert message in ines.post("/bank/save/", {"question": fill_form(**fields)}).text
    assert not Question.objects.exists()


def test_a_lesson_cannot_take_over_the_id(ines, lesson, lesson_source):
    question = write_question(ines)
    block = f":::{{question}} {question.uid}\n{question.current.source}:::\n"
    errors = checklist.check_lesson(lesson, lesson_source(extra=quiz_of(block))).errors
    assert "not a question with an id" in errors[0].what


@pytest.mark.slow
def test_a_file_is_imported_and_exported(ines, lesson):
    file = SimpleUploadedFile("bank.gift", b"Raft needs a majority.{T}\n\nWho leads?{=n1 ~n2}")
    read = ines.post("/lessons/questions/bank/upload/", {"file": file}).json()
    chosen = [entry["chosen"] for entry in read["questions"]]
    faulty = json.dumps([*chosen, {"question": {"prompt": "Broken"}}])
    assert "Broken" in ines.post("/bank/import/", {"chosen": faulty}).text and not search(ines)
    ines.post("/bank/import/", {"chosen": json.dumps(chosen), "pages": "9.1/second-idea"})
    assert len(search(ines, source="mine", needs="9.1")) == 2
    exported = ines.post("/bank/export/?words=leads", {"format": "gift"}).json()
    assert len(exported["questions"]) == 1 and b"Who leads?" in base64.b64decode(exported["base64"])


@pytest.mark.slow
def test_results_group_variants_and_wait_for_a_colleagues_exam(ines, carl, taught, person):
    question, students = write_question(ines), [person(f"student{n}") for n in range(10)]
    change(ines, question, "share")
    schedule = set_exam(question, taught(*students))

    def read_result(reader):
        return reader.get(locate(question)).context["results"][0]

    for n, student in enumerate(students):
        if n == 9:
            assert read_result(ines).facility is None and not read_result(ines).table.lines
        attempt = lifecycle.begin(student, schedule.quiz, schedule.school_class)
        asked = question_store.load_question(question.current, attempt.items.get().dealt)
        sent = lifecycle.Sent(answer=asked.items[n >= 3].text, base_rev=0)
        lifecycle.submit(attempt.pk, student, attempt.submit_key, {1: sent})
        marks.grade(attempt.pk)
    assert sorted(line.count for line in read_result(ines).table.lines if line.count) == [3, 7]
    assert read_result(carl).table.n == 0
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert read_result(carl).facility * 10 == 3


def test_erasure_deletes_only_the_questions_that_nobody_needs(carl, colleague, ines, taught):
    unused, shared, asked = (write_question(carl) for _ in range(3))
    change(carl, shared, "share")
    set_exam(asked, taught())
    assert next(export.list_questions(colleague))["versions"] == [unused.current.source]
    erasure.erase(colleague.pk, "deleted")
    assert set(Question.objects.filter(owner=None)) == {shared, asked}
    assert search(ines, source="shared") == [shared.uid]
    assert "a former colleague" in ines.get(locate(asked)).text


def test_saving_deletes_the_draft_of_the_form(ines, instructor):
    version = form_drafts.save(instructor, "bank:new:", "typed", "")
    draft = {"draft_key": "bank:new:", "draft_version": version}
    ines.post("/bank/save/", {"question": "{}", **draft})
    assert form_drafts.drafts_of(instructor).exists()
    ines.post("/bank/save/", {"question": fill_form(), **draft})
    assert not form_drafts.drafts_of(instructor).exists()


def test_a_quiz_is_offered_the_public_questions_of_other_lessons(ines):
    write_question(ines)
    table = "seven?\n\n| Server | Read |\n|---|---|\n| A | 25 ms |"
    publish(1, write_sum("q-other", varies=False).replace("seven?", table))
    publish(2, write_sum("q-here"))
    [offered] = ines.post("/bank/borrowable/", {"number": "9.2"}).json()["questions"]
    assert offered["words"] == "In q-other, what is 3 plus seven? [table]"
    sent = {"number": "9.2", "draw": "2 type=numeric"}
    assert ines.post("/bank/candidates/", sent).json() == {"count": 1}
    assert ines.post("/bank/candidates/", sent | {"draw": "2"}).status_code == 422
