"""A type of question is one file and one template: nothing else of the site knows it."""

import ast
import re
import sys
from html import unescape

import pytest
from django.core.management import call_command

from academy.insight import measures
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from lessons import own_folders
from lessons.content.text import parse
from lessons.publishing import importing, revisions
from lessons.questions import registry
from lessons.questions import types as types_package

pytestmark = pytest.mark.django_db
CODE = re.compile(r"^```(python|html)?\n(.*?)^```$", re.M | re.S)
# a run or a search result can be one, whatever type of question asks for it
ALSO_OF_LABS = {"challenge", "design", "exercise"}


@pytest.fixture
def documented(root):
    """What stands in the documentation: the file, the template, the question."""
    section = (root / "docs/extending/questions.md").read_text().partition("## Add a type")[2]
    return [code for _, code in CODE.findall(section)]


@pytest.fixture
def own_folder(tmp_path, monkeypatch, settings):
    """Makes the site read a folder of somebody's own again, as if it had just started."""
    place = list(types_package.__path__)
    loaded = set(sys.modules)
    caches = own_folders.lesson_folders, registry._found

    def forget():
        types_package.__path__[:] = place
        for name in set(sys.modules) - loaded:
            if name.startswith(types_package.__name__):
                del sys.modules[name]
        for one in caches:
            one.cache_clear()

    def read(files):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        forget()
        monkeypatch.setenv("LESSONS_DIR", str(tmp_path))
        engine = settings.TEMPLATES[0]
        folders = [*engine["DIRS"], tmp_path / "templates"]
        settings.TEMPLATES = [{**engine, "DIRS": folders}]
        return tmp_path

    yield read
    monkeypatch.delenv("LESSONS_DIR", raising=False)
    forget()


def plain(page):
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", page.content.decode())).split())


@pytest.mark.full
def test_the_documented_type_is_played_from_the_preview_to_the_statistics(
    documented, own_folder, lesson_source, as_user, instructor, alice
):
    python, html, question = documented
    own_folder({"questions/truth.py": python, "templates/quizzes/types/truth.html": html})
    assert registry.faults() == {}
    source = lesson_source(extra=f"\n::::{{quiz}} check-9-1\n{question}::::\n")
    lesson, _ = revisions.take_file(source)

    preview = as_user(instructor).post(f"/lessons/{lesson.number}/preview/", {"source": source})
    assert "True or false, 1 point q-9-1-clocks The clocks of two servers" in plain(preview)
    assert "Key True False This is False ." in plain(preview)
    assert "The lesson cannot be published yet" not in plain(preview)

    student = as_user(alice)
    page = student.post("/quizzes/check-9-1/begin/", follow=True)
    attempt = Attempt.objects.get(user=alice)
    assert "The clocks of two servers always agree. True False" in plain(page)
    assert "This is" not in plain(page)
    sent = {"submit_key": attempt.submit_key, "q1-value": "true", "q1-rev": "0", "do": "submit"}
    student.post(f"/attempts/{attempt.pk}/submit/", sent)
    marks.grade(attempt.pk)
    looked_back = student.get(f"/attempts/{attempt.pk}/")
    assert "0 of 1" in plain(looked_back)
    assert "True False ✗ Wrong This is False ." in plain(looked_back)

    call_command("simulate_class", "--quiz", "check-9-1", "--students", "12", verbosity=0)
    schedule = QuizSchedule.objects.get()
    lines = measures.of_quiz(schedule).questions[0].tables[0].lines
    assert {line.label: line.right for line in lines if line.label != "no answer"} == {
        "True": False,
        "False": True,
    }
    insight = as_user(instructor).get(f"/classes/{schedule.school_class_id}/insight/{schedule.pk}/")
    assert "right False" in plain(insight)


MINIMAL = """
from lessons.questions.model import Answers, Mark, QuestionType
class Own(QuestionType):
    name, title = "own", "My own"
    def parse(self, raw): return Answers(prompt=raw.body)
    def read(self, question, dealt, fields): return fields["value"][0]
    def grade(self, question, dealt, answer): return Mark(fraction=1)
TYPE = Own()
"""


@pytest.mark.parametrize(
    ("name", "python", "said"),
    [
        ("own", MINIMAL, ""),
        ("own", MINIMAL.replace("Own()", "Own"), "TYPE is <class"),
        ("own", MINIMAL.replace("def grade", "def mark"), "Own has no grade."),
        ("own", MINIMAL.replace("name, title =", "name, heading ="), "Own has no title."),
        ("own", MINIMAL.replace('"own"', '"value"'), "The site has a template value.html. Choose"),
        ("own", MINIMAL.replace('"own"', '"mine"'), "no template quizzes/types/mine.html."),
        ("own", "TYPE = ", "SyntaxError"),
        ("numeric", MINIMAL, "Another type of question has a file numeric.py. Rename this one."),
    ],
)
def test_what_is_wrong_with_a_type_of_ones_own_is_said(own_folder, name, python, said):
    folder = own_folder({f"questions/{name}.py": python, "templates/quizzes/types/own.html": ""})
    assert ("own" in registry.types()) is not said
    found = [(fault.name, str(fault)) for fault in importing.find_faults([])]
    assert [(path, said in words) for path, words in found] == (
        [(str(folder / "questions" / f"{name}.py"), True)] if said else []
    ), found


def test_a_type_that_fails_at_a_question_stops_nothing_and_is_named(own_folder, lesson_source):
    failing = MINIMAL.replace("return Answers(prompt=raw.body)", "return Answer(prompt=raw.body)")
    own_folder({"questions/own.py": failing, "templates/quizzes/types/own.html": ""})
    asked = ":::{question} q-own\n:type: own\n:concepts: majority\nWhat?\n:::\n"
    source = lesson_source(extra=f"\n::::{{quiz}} check-9-1\n{asked}::::\n")
    [question] = parse(source).questions
    said = " ".join(problem.what for problem in question.problems)
    assert "The type own cannot read this question: NameError: name 'Answer'" in said


def test_templates_that_types_share_are_none_of_a_type(root):
    folders = [root / "templates" / name for name in ("quizzes/types", "lessons/questions")]
    there = {path.stem for folder in folders for path in folder.glob("*.html")}
    assert there - set(registry.types()) == registry.TAKEN


@pytest.mark.slow
def test_what_was_answered_stays_readable_without_its_type(
    documented, own_folder, lesson_source, as_user, instructor, alice
):
    python, html, question = documented
    folder = own_folder({"questions/truth.py": python, "templates/quizzes/types/truth.html": html})
    revisions.take_file(lesson_source(extra=f"\n::::{{quiz}} check-9-1\n{question}::::\n"))
    call_command("simulate_class", "--quiz", "check-9-1", "--students", "10", verbosity=0)
    (folder / "questions" / "truth.py").unlink()
    own_folder({})
    assert "truth" not in registry.types()
    schedule = QuizSchedule.objects.get()
    number = schedule.school_class_id
    attempt = Attempt.objects.filter(items__responses__answer="false").first()
    staff = as_user(instructor)
    shown = staff.get(f"/classes/{number}/quizzes/{schedule.pk}/attempts/{attempt.pk}/")
    assert "the site no longer has its type. Your answer is kept: false" in plain(shown)
    assert staff.get(f"/classes/{number}/insight/{schedule.pk}/").status_code == 200
    refused = as_user(alice).post("/quizzes/check-9-1/begin/", follow=True)
    assert "The site has no type of question 'truth'. Tell your instructor." in plain(refused)


def words(tree):
    return {node.value for node in ast.walk(tree) if isinstance(node, ast.Constant)}


def test_no_other_file_names_a_type(root):
    names = set(registry.types())
    inside = ("quiz_management", "gradebook", "insight", "privacy", "quizzes")
    folders = ("lessons", *(f"academy/{one}" for one in inside))
    files = [path for folder in folders for path in (root / folder).rglob("*.py")]
    # question banks translate between our types and those of other systems
    others = [
        path for path in files if not {"types", "migrations", "exchange"} & {*path.parts[-3:-1]}
    ]
    others.remove(root / "lessons/item_bank/task_quizzes.py")  # it writes questions, like an author
    assert len(others) > 100
    for path in others:
        text = path.read_text()
        tree = ast.parse(text)
        assert not words(tree) & (names - ALSO_OF_LABS), path
        for node in ast.walk(tree):
            if isinstance(node, ast.Compare) and getattr(node.left, "attr", "") == "type":
                assert not words(node) & names, f"{path}:{node.lineno}"
        assert "question__type=" not in text, path
    templates = (root / "templates").rglob("*.html")
    assert [path for path in templates if "question.type" in path.read_text()] == []
