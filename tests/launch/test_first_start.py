"""What keeps the first import of the course and of the static files short."""

import io
from hashlib import sha256

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.management.commands import prepare
from academy.web.static_files import StaticStorage
from labs.models import Poster
from lessons.content import course_files
from lessons.content.text import parse
from lessons.item_bank import question_store
from lessons.models import FileFault, Lesson, SearchEntry
from lessons.publishing import fingerprints, revisions

LESSON = """\
---
id: "9.1"
title: Nine
lead: A lead.
---

# Nine

## One

::::{quiz} check-9-1
%s
::::
"""
# No run can answer this, which only a trial run finds out.
UNCLEAR = """\
:::{question} q-9-1-leader
:type: predict
:points: 1
:concepts: majority
:lab: raft
:scenario: steady
:script: 1s crash(node=nobody)
:measure: leader at 2s
:why: The votes decide.
Who leads?
:::
"""
SINGLE = """\
:::{question} q-9-1-%d
:type: single
:points: 1
:concepts: majority
Which?

- [x] {a} This | Yes.
- [ ] {b} That | No.
:::
"""


@pytest.fixture
def take(db, tmp_path, monkeypatch):
    """Imports a folder with an unclear prediction, as the project's or as somebody's own."""
    (tmp_path / "9.1.md").write_text(LESSON % UNCLEAR)

    def take(*flags, projects):
        if projects:
            monkeypatch.setattr(course_files, "FOLDER", tmp_path)
        arguments = ["--keep-going", "--folder", str(tmp_path), *flags]
        call_command("content", "import", *arguments, stdout=io.StringIO())
        return list(FileFault.objects.values_list("name", flat=True))

    return take


def test_posters_and_trial_runs_are_left_out_only_while_the_site_has_no_lessons(take):
    assert take("--quick", projects=True) == []
    assert (Lesson.objects.count(), Poster.objects.count()) == (1, 0)
    assert take("--quick", projects=True) == ["9.1.md"]
    assert Poster.objects.exists()


def test_lessons_of_ones_own_are_checked_in_full_before_they_are_published(take):
    assert take("--quick", projects=False) == ["9.1.md"]
    assert not Lesson.objects.exists()


def test_a_shipped_lesson_is_tried_only_by_validate_until_it_is_changed(
    take, tmp_path, monkeypatch
):
    lesson, checksums = tmp_path / "9.1.md", tmp_path / "SHA256SUMS"
    monkeypatch.setattr(course_files, "CHECKSUMS", checksums)
    assert take("--no-posters", projects=True) == ["9.1.md"]
    checksums.write_text(f"{sha256(lesson.read_bytes()).hexdigest()}  9.1.md\n")
    assert take("--no-posters", projects=True) == []
    with pytest.raises(CommandError, match="1 problem in 1 of 1 lessons"):
        call_command("content", "validate", stderr=io.StringIO())
    lesson.write_text(lesson.read_text().replace("Who leads?", "Who wins?"))
    assert take("--no-posters", projects=True) == ["9.1.md"]


def test_a_restart_imports_the_course_only_if_a_file_or_the_database_changed(
    db, tmp_path, settings, monkeypatch
):
    settings.LOCAL_DIR, own = tmp_path, tmp_path / "lessons"
    own.mkdir()
    imports = []
    monkeypatch.setattr(fingerprints, "PROJECT", ())
    monkeypatch.setattr(fingerprints, "lesson_folders", lambda: [own])
    monkeypatch.setattr(prepare, "call_command", lambda *args, **options: imports.append(args))

    def count_imports(quick=False):
        """Of two starts in a row."""
        imports.clear()
        for _ in range(2):
            prepare.Command(stdout=io.StringIO()).import_course(quick)
        return len(imports)

    assert count_imports(quick=True) == 2
    assert count_imports() == 1
    assert count_imports() == 0
    (own / "9.1.md").write_text("new")
    assert count_imports() == 1
    SearchEntry.objects.create(kind="lab", key="restored")
    assert count_imports() == 1
    (own / "9.1.md").write_text("broken")
    FileFault.objects.create(name="9.1.md", problems=[])
    assert count_imports() == 2


def test_publishing_twenty_questions_takes_as_many_queries_as_two(db):
    lesson, _ = revisions.take_file(LESSON % (SINGLE % 99))

    def queries(numbers):
        text = parse(LESSON % "\n".join(SINGLE % n for n in numbers)).require("lesson")
        with CaptureQueriesContext(connection) as captured:
            question_store.publish_quizzes(lesson, text)
        assert lesson.questions.exclude(current=None).count() == len(numbers)
        return len(captured)

    assert queries(range(2)) == queries(range(10, 30))


def test_a_chain_of_modules_is_hashed_in_two_passes(tmp_path):
    (tmp_path / "js").mkdir()
    for n in range(8):
        source = f'// Its default export is a.\nimport {{ a }} from "./m{n + 1}.js";\n'
        (tmp_path / f"js/m{n}.js").write_text(source * (n < 7))
    storage = StaticStorage(location=tmp_path)
    storage.max_post_process_passes = 1  # after the first
    results = list(
        storage.post_process({f"js/m{n}.js": (storage, f"js/m{n}.js") for n in range(8)})
    )
    assert {outcome for _, _, outcome in results} == {True}
    first, second = (storage.stored_name(f"js/m{n}.js") for n in range(2))
    assert f'"./{second.removeprefix("js/")}"' in (tmp_path / first).read_text()
