"""What an import left out waits for its author, reaches no reader, and goes with publishing."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from academy.accounts.models import User
from lessons.authoring.first_texts import write_source
from lessons.content.media import names_in
from lessons.content.text import parse
from lessons.models import Audience, Draft, Lesson, MediaFile
from lessons.publishing import revisions
from tests.slide_pdfs import pdf, slide

pytestmark = pytest.mark.django_db
DECK = pdf(slide("Exam answers", "secret"), slide("Raft"), slide("Speaker notes", "private"))
FORM = reverse("admin:lessons_lesson_upload")


@pytest.fixture
def author(as_user, instructor):
    return as_user(instructor)


def upload(client, data, name="a.pdf", address=FORM, **fields):
    return client.post(address, {"file": SimpleUploadedFile(name, data), "upload": 1, **fields})


def review(client, source, **fields):
    fields |= {"number": Lesson.objects.get().number, "source": source}
    return client.post(reverse("editor_imports"), fields)


def press(client, action, source, base=0):
    editor = reverse("admin:lessons_lesson_change", args=[Lesson.objects.get().pk])
    return client.post(editor, {"action": action, "source": source, "base": base})


@pytest.mark.parametrize("address", [FORM, reverse("slides_start")])
def test_publishing_keeps_what_was_ticked_and_deletes_the_rest(author, client, address):
    upload(author, DECK, address=address, audience=Audience.EVERYONE)
    source = Draft.objects.get().source
    assert "secret" not in source and Lesson.objects.get().title == "Raft"
    names = set(MediaFile.objects.values_list("name", flat=True))
    assert [client.get(f"/media/{name}").status_code for name in names] == [404] * 3
    rows = review(author, source).json()["rows"]
    assert ["id" in row for row in rows] == [False, True, False, True, False]
    assert "secret" in rows[1]["html"] and "Raft." in rows[2]["html"]

    answer = review(author, source, toggled=rows[3]["id"]).json()
    assert list(answer["ticked"].values()) == [False, True]
    press(author, "publish", answer["source"])
    lesson = Lesson.objects.get()
    assert "private" in lesson.published.source and not lesson.recent_imports
    assert set(MediaFile.objects.values_list("name", flat=True)) == names_in(answer["source"])


def untick(client, source, words):
    rows = review(client, source).json()["rows"]
    [row] = (row for row in rows if "part" in row and words in row["html"])
    return review(client, source, toggled=row["part"]).json()


def test_any_slide_can_be_unticked_and_publishing_deletes_it(author):
    upload(author, pdf(slide("Raft"), slide("Paxos"), slide("Zab")))
    source = untick(author, Draft.objects.get().source, "Paxos")["source"]
    assert "Paxos" not in source and len(names_in(source)) == 2
    Draft.objects.update(source=source)
    press(author, "publish", source)
    assert set(MediaFile.objects.values_list("name", flat=True)) == names_in(source)


def test_an_unticked_section_takes_its_page_and_footnotes_and_comes_back_whole(author):
    long = "word " * 700
    middle = f"## Two\n\nWhy?[^a]\n\nAnswer: secret\n\n### Inner\n\n{long}"
    upload(
        author, f"# T\n\n## One\n\n{long}\n\n{middle}\n\n## End\n\nZ\n\n[^a]: Foot".encode(), "a.md"
    )
    before = Draft.objects.get().source
    answer = untick(author, before, "Two")
    assert not re.search("(?i)two|inner|foot|secret", answer["source"])
    assert not parse(answer["source"]).problems
    first, secret, last = answer["ticked"]
    assert answer["toggled"] == first
    for id in (last, first):
        answer = review(author, answer["source"], toggled=id).json()
    assert answer["source"].partition("\n---\n")[2] == before.partition("\n---\n")[2]
    assert dict(parse(answer["source"]).matter.pages) == dict(parse(before).matter.pages) != {}
    whole = review(author, answer["source"], toggled=secret).json()["source"]
    assert "secret\n\n### Inner" in whole


def test_the_author_chooses_the_encoding_of_notes(author):
    data = "# Søren\n\nKjær".encode("cp1252")
    asked = upload(author, data, "a.md", reverse("document_upload"), step="files").json()
    assert ["cp1251", "# Sшren – Cyrillic (Windows-1251)"] in asked["guess"]["choices"]
    upload(author, data, "a.md", encoding="cp1251")
    assert "Kjжr" in Draft.objects.get().source


def test_publish_first_shows_what_its_author_has_not_seen(author):
    upload(author, b"Why?\n\nAnswer: secret", "a.md")
    source = Draft.objects.get().source
    assert "Answer: secret" in press(author, "publish", source).text
    assert Lesson.objects.get().published is None
    press(author, "publish", source)
    assert "secret" not in repr(list(Lesson.objects.values("published__source", "recent_imports")))
    assert Lesson.objects.get().published


def test_a_colleague_who_publishes_deletes_nothing_of_my_draft(author, as_user, instructor):
    revisions.take_file(source := write_source("9.1", "Raft", "Text.\n"))
    upload(author, b"Why?<!-- secret -->", "a.md", reverse("document_upload"), lesson="9.1")
    press(author, "save", f"{source}\nWhy?\n", base=1)
    colleague = User.objects.create_user("adam", is_staff=True)
    colleague.groups.set(instructor.groups.all())
    assert "secret" not in review(as_user(colleague), source).text
    press(as_user(colleague), "publish", f"{source}\nMore.\n", base=1)
    assert Lesson.objects.get().published.n == 2 and "secret" in review(author, source).text


def test_pasting_the_plain_text_instead_lists_each_part_once(author):
    revisions.take_file(source := write_source("9.1", "Raft", "Why?\nAnswer: secret\n"))
    pasted = upload(
        author, b"Why?\n\nAnswer: secret", "a.md", reverse("document_upload"), lesson="9.1"
    )
    rows = [source.count("\n") - 2, source.count("\n") - 1]
    fields = {"number": "9.1", "source": source, "rows": str(rows), "undone": pasted.json()["id"]}
    screened = author.post(reverse("editor_paste"), fields).json()
    assert screened["omitted"] == len(review(author, screened["source"]).json()["ticked"]) == 1


def test_discarding_the_draft_deletes_the_pictures_that_it_left_out(author):
    upload(author, DECK)
    source = Draft.objects.get().source
    press(author, "discard", source)
    assert set(MediaFile.objects.values_list("name", flat=True)) == names_in(source)


def test_a_slide_that_an_earlier_release_left_out_can_be_ticked(author):
    revisions.take_file(write_source("9.1", "Raft", "Text.\n"))
    stored = {"source": "![B](media:b.webp)", "label": "PDF page 2", "reason": "Why."}
    entry = {"remarks": [], "slides": [stored | {"after": "a.webp", "before": "c.webp"}]}
    Lesson.objects.update(recent_imports=[entry])
    ticked = review(author, "# T\n\n![A](media:a.webp)\n\n![C](media:c.webp)\n", toggled="0-0")
    assert "a.webp)\n\n![B](media:b.webp)\n\n![C]" in ticked.json()["source"]


@pytest.mark.parametrize("name", ["editor_imports", "editor_paste"])
def test_only_authors_may_ask(author, client, as_user, alice, name):
    upload(author, b"Why?\n\nAnswer: secret", "a.md")
    fields = {"number": Lesson.objects.get().number, "source": "Why?", "rows": "[0, 0]"}
    for stranger in (client, as_user(alice)):
        assert stranger.post(reverse(name), fields).status_code == 403
    assert author.post(reverse(name), fields).status_code == 200


@pytest.mark.parametrize(
    ("name", "text"), [("a.md", "Text."), ("9.1.md", write_source("9.1", "Raft", "Text.\n"))]
)
def test_an_uploaded_lesson_starts_limited(author, client, name, text):
    upload(author, text.encode(), name)
    press(author, "publish", Draft.objects.get().source)
    lesson = Lesson.objects.get()
    assert lesson.published and lesson.audience == Audience.DATED
    assert client.get(f"/lessons/{lesson.number}/").status_code == 404
