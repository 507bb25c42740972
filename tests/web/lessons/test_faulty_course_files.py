"""Course files that cannot be taken: the site goes on with the rest, and says what is wrong and
where.
"""

import io

import pytest
from django.core.management import CommandError, call_command

from labs import catalog
from lessons.content import concepts
from lessons.models import FileFault, Lesson

pytestmark = pytest.mark.django_db


@pytest.fixture
def take(tmp_path):
    def take(*options, **files):
        for number, source in files.items():
            path = tmp_path / f"{number.replace('_', '.')[1:]}.md"
            path.write_bytes(source) if isinstance(source, bytes) else path.write_text(source)
        out = io.StringIO()
        call_command(
            "content",
            "import",
            "--no-posters",
            "--folder",
            str(tmp_path),
            *options,
            stdout=out,
            stderr=out,
        )
        return out.getvalue()

    return take


@pytest.fixture
def fresh():
    """Files of concepts and labs are read once in a process."""
    found = (concepts._found, concepts.by_slug, catalog._found)
    for one in found:
        one.cache_clear()
    yield
    for one in found:
        one.cache_clear()


def test_a_faulty_lesson_keeps_its_published_text_and_the_others_are_taken(take, lesson_source):
    take(n9_1=lesson_source(), n9_2=lesson_source("9.2"))
    said = take(
        "--keep-going",
        n9_1=lesson_source(extra="\n:::{lab} nolab\n:name: x\n:::\n"),
        n9_2=lesson_source("9.2", "Time"),
    )
    assert said.count("9.1.md, line 17: There is no lab 'nolab'. Expected: ") == 1
    assert "Readers still see the text that was published last." in said
    assert [lesson.title for lesson in Lesson.objects.order_by("order")] == ["Clocks", "Time"]
    fault = FileFault.objects.get()
    assert (fault.name, fault.number, fault.problems[0]["line"]) == ("9.1.md", "9.1", 17)


def test_what_was_fixed_is_not_told_any_more(take, lesson_source):
    take("--keep-going", n9_1=b"\x89PNG\0\0")
    assert FileFault.objects.count() == 1
    take("--keep-going", n9_1=lesson_source())
    assert not FileFault.objects.exists()
    assert Lesson.objects.get().published


def test_without_keep_going_nothing_is_taken(take, lesson_source):
    with pytest.raises(CommandError, match=r"1 problem in 1 of 2 lessons\. Nothing was changed\."):
        take(n9_1=lesson_source(), n9_2="nothing\n# One\n")
    assert not Lesson.objects.exists()


BROKEN = {
    "not YAML": "- slug: [",
    "a key that is none": "- slug: a\n  nme: A\n",
    "a slug that is no address": "- {slug: A b, name: A, section: a, definition: A.}\n",
    "twice": "- {slug: a, name: A, section: a, definition: A.}\n" * 2,
    "a circle": "".join(
        f"- {{slug: {a}, name: A, section: a, definition: A., needs: [{b}]}}\n"
        for a, b in ("ab", "ba")
    ),
}


@pytest.mark.parametrize("text", BROKEN.values(), ids=BROKEN)
def test_a_broken_file_of_concepts_is_named_and_the_pages_work(
    take, fresh, monkeypatch, tmp_path, lesson_source, client, text
):
    folder = tmp_path / "concepts"
    folder.mkdir()
    (folder / "9.1.yaml").write_text(text)
    (folder / "9.2.yaml").write_text(
        "- {slug: sound, name: Sound, section: first, definition: It is.}\n"
    )
    monkeypatch.setattr(concepts, "FOLDER", folder)
    said = take(
        "--keep-going", n9_1=lesson_source(extra="\n[x](concept:lost)\n"), n9_2=lesson_source("9.2")
    )
    assert "lessons/concepts/9.1.yaml, line 1: " in said
    assert Lesson.objects.exclude(published=None).count() == 2
    for page in ("/concepts/", "/concepts/map/", "/concepts/sound/", "/lessons/9.1/"):
        assert client.get(page).status_code == 200


def test_a_lab_that_cannot_be_imported_is_named_and_its_block_says_so(
    take, fresh, monkeypatch, tmp_path, lesson_source, client
):
    broken = tmp_path / "catalog" / "own_lab"
    broken.mkdir(parents=True)
    (broken / "__init__.py").write_text("LAB = 1 / 0\n")
    monkeypatch.setattr(catalog, "__path__", [*catalog.__path__, str(broken.parent)])
    block = "\n:::{lab} own-lab\n:name: mine\nInstead of the lab.\n:::\n"
    broken.rename(broken.with_name("ownlab"))
    said = take("--keep-going", n9_1=lesson_source(extra=block.replace("own-lab", "ownlab")))
    assert f"{tmp_path}/catalog/ownlab/__init__.py, line 1: ZeroDivisionError" in said
    assert "raft" in catalog.slugs() and "ownlab" not in catalog.slugs()
    page = client.get("/lessons/9.1/").content.decode()
    assert "This figure cannot be shown at the moment" in page and "Instead of the lab." in page
    assert client.get("/labs/ownlab/").status_code == 404


def test_no_lab_of_the_project_is_broken():
    assert catalog.faults() == {}
    assert concepts.faults() == ()
