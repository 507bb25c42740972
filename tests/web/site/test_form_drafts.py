"""Drafts of forms: private to their author, and never replaced by a page that has not seen them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from academy.classes.models import Membership, Role
from academy.form_drafts import store, tasks, views
from academy.form_drafts.models import FormDraft

pytestmark = pytest.mark.django_db


@pytest.fixture
def save(as_user):
    def post(user, content, version="", **more):
        fields = {"user": user.pk, "key": "mark:1", "content": content, "version": version}
        return as_user(user).post("/form-drafts/save/", fields | more)

    return post


@pytest.mark.quick
def test_a_draft_is_replaced_or_deleted_only_by_a_page_that_has_seen_it(save, instructor):
    first = save(instructor, "One").json()["version"]
    second = save(instructor, "Two", first).json()["version"]
    assert save(instructor, "Two", first).json()["version"] == second, "a retry"
    for content in ("Three", ""):
        refused = save(instructor, content, first)
        assert (refused.status_code, refused.json()) == (409, {"version": second, "content": "Two"})
    assert save(instructor, "", second).json() == {"version": ""}
    assert not FormDraft.objects.exists()


def test_an_accepted_form_leaves_the_newer_draft_of_another_page(rf, instructor):
    old = store.save(instructor, "mark:1", "One", "")
    new = store.save(instructor, "mark:1", "Two", old)
    for version, left in (("", 1), ("nonsense", 1), (old, 1), (new, 0)):
        request = rf.post("/", {store.VERSION_FIELD: version})
        request.user = instructor
        store.finish(request, "mark:1")
        assert FormDraft.objects.count() == left


def test_each_author_gets_only_their_own_drafts_of_a_page(
    save, as_user, instructor, administrator, lesson
):
    key = f"lesson:{lesson.pk}:Exam…:"
    save(instructor, "</script>Secret", key=key)
    save(instructor, "Elsewhere", key=f"lesson:{lesson.pk}0:Exam…:")
    assert save(administrator, "Other", key=key).status_code == 200
    editor = f"/admin/lessons/lesson/{lesson.pk}/change/"
    page = as_user(instructor).get(editor).text
    assert "Secret" in page and "</script>Secret" not in page and "Elsewhere" not in page
    assert "Secret" not in as_user(administrator).get(editor).text


@pytest.mark.quick
def test_only_staff_save_drafts_and_only_their_own(save, client, taught, instructor, alice, bob):
    taught(alice, bob)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    assert client.post("/form-drafts/save/", {"user": "None", "key": "a"}).status_code == 403
    assert save(alice, "A student").status_code == 403
    assert save(bob, "An assistant", key="a").status_code == 200
    client.force_login(bob)
    foreign = {"user": instructor.pk, "key": "b", "content": "Not his"}
    assert client.post("/form-drafts/save/", foreign).status_code == 403
    assert list(FormDraft.objects.values_list("author", "key")) == [(bob.pk, "a")]


def test_drafts_have_limits(save, instructor, monkeypatch):
    monkeypatch.setattr(store, "DRAFTS_MAX", 1)
    assert save(instructor, "x" * (views.CONTENT_MAX + 1)).status_code == 422
    assert save(instructor, "Text", key="k" * 201).status_code == 422
    version = save(instructor, "Text").json()["version"]
    assert "Finish or discard" in save(instructor, "Text", key="mark:2").json()["text"]
    assert save(instructor, "More text", version).status_code == 200


def test_forgotten_drafts_expire(instructor):
    for key, days in (("old", 181), ("recent", 179)):
        store.save(instructor, key, "Text", "")
        FormDraft.objects.filter(key=key).update(saved_at=timezone.now() - timedelta(days=days))
    tasks.expire_form_drafts()
    assert FormDraft.objects.get().key == "recent"
