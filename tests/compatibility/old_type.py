"""`test_additions.py` runs this in a checkout that has the type of question `estimate`, which was
made when types had two templates, and neither statistics nor a simulated answer.
"""

from pathlib import Path

import pytest
from django.contrib.auth.models import Group
from django.core.management import call_command

from academy.insight import measures
from academy.quizzes.models import QuizSchedule
from lessons.item_bank import question_store
from lessons.models import Question
from lessons.questions.answer_statistics import Given

COURSE = Path(__file__).resolve().parents[2] / "course"


@pytest.mark.django_db
def test_an_old_type_is_previewed_counted_and_simulated(client, settings, django_user_model):
    plain = "django.contrib.staticfiles.storage.StaticFilesStorage"
    settings.STORAGES = settings.STORAGES | {"staticfiles": {"BACKEND": plain}}
    call_command("content", "import", "--folder", str(COURSE), "--no-posters", verbosity=0)
    ines = django_user_model.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get(name="Instructors"))
    client.force_login(ines)
    source = (COURSE / "9.1.md").read_text(encoding="utf-8")
    preview = client.post("/lessons/9.1/preview/", {"source": source}).content.decode()
    assert "Measured: <code>acknowledged</code> in the lab notebook." in preview

    call_command("simulate_class", "--quiz", "check-9-1", "--students", "10", verbosity=0)
    found = measures.of_quiz(QuizSchedule.objects.get())
    own = next(one for one in found.questions if one.uid == "q-9-1-estimate")
    assert [line.count for line in own.tables[0].lines] == [0, 0, 0, 10]  # all left it blank

    question = question_store.load_question(Question.objects.get(uid=own.uid).current)
    given = Given(
        answers=[{"order": ["look", "count", "say"], "value": "7"}],
        fractions=[1],
        right_parts=lambda: [{"look", "say", "value"}],
        runs=lambda: [(0, False)],
    )
    ways = question_store.get_question_type(question).ways_to_answer(question, given)
    assert {way.label: way.chose for way in ways} == {
        "Look at the table": [True],
        "Count its rows": [False],
        "Say the number": [True],
    }
