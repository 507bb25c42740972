"""Graded quizzes and dealt briefs become exams, and other assignments become homework.

No mark changes. What the earlier rules gave or showed is stored, because those rules are gone.
"""

from datetime import UTC, datetime, timedelta
from hashlib import sha256
from typing import Any

from django.db import migrations
from django.db.models import Max
from django.utils import timezone

from lessons.content import course_files, privacy
from lessons.questions.registry import is_quick, types

DEALT_TASK = "brief client"
NONE, WORKED, QUICK = range(3)  # the kinds of fixed key
WAITING = {NONE: (), WORKED: ("key",), QUICK: ("score", "feedback", "key")}
NEVER = datetime.max.replace(tzinfo=UTC) - timedelta(days=30)
SAME_TERM = timedelta(days=14)


def list_pool(slot: dict[str, Any]) -> list[str]:
    return list(slot.get("of", [slot.get("ask")]))


def list_uids(slots: list[dict[str, Any]]) -> set[str]:
    return {uid for slot in slots for uid in list_pool(slot)}


def replace_pool(slot: dict[str, Any], pool: list[str]) -> dict[str, Any]:
    """The slot keeps its key, under which the class's points for it are stored."""
    if pool == list_pool(slot):
        return slot
    if "of" in slot:
        smaller = {"of": pool, "pick": min(slot["pick"], len(pool))}
        return slot | smaller | {"replaces": f"pool:{slot['pool']}"}
    return slot | {"ask": pool[0], "replaces": slot.get("replaces", slot["ask"])}


def classify(version: Any) -> int:
    kind = version.question.type
    return (
        NONE
        if not version.has_fixed_key
        else QUICK
        if kind in types() and is_quick(kind)
        else WORKED
    )


class Assessment:
    """A schedule under the earlier rules."""

    def __init__(self, apps: Any, row: Any) -> None:
        self.apps, self.row, self.now = apps, row, timezone.now()
        self.school_class, self.quiz = row.school_class, row.quiz
        self.attempts = self.school_class.attempts.filter(quiz=row.quiz_id)
        self.overrides = {one.user_id: one for one in row.overrides.order_by("pk")}
        self.sections = {one.section_id: one for one in row.section_dates.all()}
        members = apps.get_model("classes", "Membership")._base_manager
        self.members = {one.user_id: one for one in members.filter(school_class=self.school_class)}
        self.slots = self.list_slots()
        self.is_homework = bool(self.quiz.task) and self.quiz.task != DEALT_TASK
        self.ends_at = max(self.find_date("closes_at", user) for user in (None, *self.members))
        is_sealed = row.holds_results and not row.released_at
        is_over = self.ends_at <= self.now or (row.released_at and not row.closes_at)
        self.imposed_embargo = (
            (is_sealed or not is_over)
            and not (self.quiz.task or row.ungraded_at or self.school_class.archived_at)
            and not self.school_class.is_sample
        )

    def list_slots(self) -> list[dict[str, Any]]:
        """Without the built-in questions that joined a kept pool, and with the stand-ins."""
        slots, stand_ins = list(self.quiz.slots), self.row.stand_ins or {}
        if self.row.kept_slots is not None:
            added = course_files.built_in_questions() - list_uids(self.row.kept_slots)
            for n, slot in enumerate(slots):
                pool = [uid for uid in slot.get("of", ()) if uid not in added]
                slots[n] = slot | {"of": pool} if len(pool) >= slot.get("pick", 1) else slot
        moved, asked = {stand_ins.get(uid) for uid in list_uids(slots)}, []
        for slot in slots:
            own = list_pool(slot)
            pool = [new for uid in own if uid not in moved and (new := stand_ins.get(uid, uid))]
            spare = [uid for uid in own if stand_ins.get(uid) == ""]
            pool += spare[: max(0, slot.get("pick", 1) - len(pool))]
            asked += [replace_pool(slot, pool)] if pool else []
        return asked

    def load_versions(self) -> dict[str, Any]:
        uids = (list_uids(self.slots) | set(self.row.former)) - set(self.row.left_out)
        questions = self.apps.get_model("lessons", "Question").objects.filter(uid__in=uids)
        current = dict(questions.values_list("uid", "current"))
        versions = self.apps.get_model("lessons", "QuestionVersion").objects
        pks = [self.row.kept_versions.get(uid, pk) for uid, pk in current.items()]
        rows = versions.filter(pk__in=pks).select_related("question")
        return {one.question.uid: one for one in rows}

    def find_extra_time(self, user: int | None) -> timedelta:
        own, member, usual_s = (
            self.overrides.get(user),
            self.members.get(user),
            self.row.time_limit_s,
        )
        if not (usual_s and member):
            return timedelta(0)
        own_s = (own.time_limit_s or usual_s) * (own.time_factor or 1) if own else usual_s
        return timedelta(seconds=int(max(own_s, usual_s * (member.time_factor or 1)) - usual_s))

    def find_usual_date(self, name: str, user: int | None) -> datetime | None:
        section = self.sections.get(getattr(self.members.get(user), "section_id", None))
        return getattr(section or self.row, name)

    def find_date(self, name: str, user: int | None) -> datetime:
        extra = self.find_extra_time(user) if self.row.extends_dates else timedelta(0)
        at = (self.find_usual_date(name, user) or NEVER) + extra
        at = max(at, getattr(self.overrides.get(user), name, None) or at)
        return min(at, self.school_class.archived_at or at) if name == "closes_at" else at

    # --- Results of older formulas ---

    def store_dates(self) -> None:
        """Extra time did not move these students' dates, so each gets them as their own."""
        for user in self.members:
            own = self.overrides.get(user)
            if not (self.find_extra_time(user) or (own and own.closes_at and not own.due_at)):
                continue
            new = own or self.row.overrides.model(schedule=self.row, user_id=user)
            new.pk, new._state.adding = None, True
            new.reason = new.reason or "Extra time does not move these dates."
            for name in ("due_at", "closes_at"):
                usual, given = self.find_usual_date(name, user), getattr(new, name)
                if usual and not (given and (new.exact or name in new.stricter)):
                    setattr(new, name, max(usual, given or usual))
                    new.stricter = [*new.stricter, name]
            new.save()

    def store_start(self) -> None:
        """These designs earned the judge's whole mark, and not their gain."""
        items = self.apps.get_model("quizzes", "AttemptItem").objects
        for item in items.filter(attempt__in=self.attempts, dealt__has_key="studio_brief"):
            items.filter(pk=item.pk).update(dealt=item.dealt | {"start_percent": 0})

    # --- Results ---

    def was_shown(self, part: str, user: int | None, fixed_keys: int) -> bool:
        row, when = self.row, getattr(self.row, f"{part}_when")
        if when == "never" or row.released_at or row.holds_results or when == "released":
            return bool(row.released_at) and when != "never"
        if part in WAITING[fixed_keys] and self.ends_at > self.now:
            return False
        if when == "at_once":
            return True
        name = "due_at" if when == "due" else "closes_at"
        others = [getattr(one, name) or NEVER for one in (row, *self.sections.values())]
        last = (
            max(others) if part != "score" and self.sections else datetime.min.replace(tzinfo=UTC)
        )
        last = min(last, self.school_class.archived_at or last)
        return max(self.find_date(name, user), last) <= self.now

    def count_attempts_max(self, user: int | None) -> float:
        own, member = self.overrides.get(user), self.members.get(user)
        usual = (self.row.attempts_max or float("inf")) + (member.extra_attempts if member else 0)
        return max(usual, (own and own.attempts_max) or 0)

    def list_shown(self, user: int, finished: int) -> dict[str, int]:
        row = self.row
        shown = {
            part: max(kinds)
            for part in ("score", "feedback", "key")
            if (kinds := [kind for kind in WAITING if self.was_shown(part, user, kind)])
        }
        may_retry = finished < self.count_attempts_max(user) and not row.released_at
        is_hidden = (
            row.fixed_keys == QUICK and may_retry and self.find_date("closes_at", user) > self.now
        )
        is_released = row.marks_released_at and row.score_when != "never"
        has_total = is_released or ("score" in shown and not is_hidden)
        return shown | {"paper": QUICK} | ({"total": QUICK} if has_total else {})

    def choose_results(self, hidden: set[int]) -> dict[str, Any]:
        """Each student keeps what they were shown, and the setting shows nothing any earlier. The
        `hidden` students could not open their papers, which now wait for a release.
        """
        row = self.row
        whens = {row.score_when, row.feedback_when, row.key_when}
        is_held = row.holds_results or bool(whens & {"never", "released"} or hidden)
        is_prompt = row.score_when == "at_once" and not row.holds_results
        fields: dict[str, Any] = {"results": "release" if is_held else "closed"}
        if row.mode == "paper":
            is_prompt = not row.holds_results and self.was_shown("score", None, NONE)
        if is_prompt and (row.mode == "paper" or not (is_held or row.fixed_keys == QUICK)):
            fields["results"] = "at_once"
        elif is_prompt and max(map(self.count_attempts_max, (None, *self.members))) == 1:
            fields["marks_released_at"] = row.marks_released_at or self.now
        if hidden and self.ends_at <= self.now and self.was_shown("score", None, NONE):
            fields["marks_released_at"] = row.marks_released_at or row.released_at or self.now
        if ("never" in whens or hidden) and row.mode != "paper":
            fields["released_at"] = None
            fields.setdefault("marks_released_at", row.marks_released_at or row.released_at)
        if row.score_when == "never":
            fields |= {"released_at": None, "marks_released_at": None}
        is_sealed = row.holds_results and not row.released_at
        is_all_shown = fields.get("released_at", row.released_at) or (
            fields["results"] != "release" and self.ends_at + timedelta(hours=1) < self.now
        )
        finished = self.attempts.exclude(state="in_progress")
        for user in (
            () if is_sealed or is_all_shown else set(finished.values_list("user", flat=True))
        ):
            own = finished.filter(user=user)
            shown = self.list_shown(user, own.exclude(state="voided").count())
            parts = shown.keys() & {"total"} if user in hidden else shown
            own.update(kept_parts={part: shown[part] for part in parts})
        return fields

    # --- Questions ---

    def swap_fixed_keys(self) -> None:
        """A built-in fixed key makes way for a question with variants on one of its concepts."""
        versions, built_in = self.load_versions(), course_files.built_in_questions()
        fixed = {uid for uid in versions if uid in built_in and classify(versions[uid]) == QUICK}
        varied = self.apps.get_model("lessons", "Question").objects.filter(
            lesson=self.quiz.lesson_id, is_private=False, current__has_fixed_key=False
        )
        pages = {page for version in versions.values() for page in version.question.pages}
        free = [
            question
            for question in varied.exclude(uid__in=[*versions, *self.row.left_out]).order_by("pk")
            if question.type in types() and is_quick(question.type) and pages >= {*question.pages}
        ]
        for n, slot in enumerate(self.slots):
            own = list_pool(slot)
            pool = [uid for uid in own if uid not in fixed or "borrowed" in slot]
            for uid in [uid for uid in own if uid not in pool][
                : max(0, slot.get("pick", 1) - len(pool))
            ]:
                alike = (one for one in free if {*one.current.concepts} & {*versions[uid].concepts})
                new = next(alike, None)
                pool.append(free.pop(free.index(new)).uid if new else uid)
            if set(pool) != set(own):
                points = (
                    f"{versions[next(uid for uid in own if uid in fixed)].points.normalize():f}"
                )
                self.slots[n] = {"points": points} | replace_pool(slot, pool)
                key = self.slots[n]["replaces"]
                self.row.layout = [[at, was or points * (at == key)] for at, was in self.row.layout]

    def list_own_embargoed(self) -> set[str]:
        """The school's own public questions. Practice never showed the variants that earn marks."""
        return {
            uid
            for uid, version in (self.load_versions() if self.imposed_embargo else {}).items()
            if version.has_fixed_key or self.row.hides_variants
            if not version.question.is_private and uid not in course_files.built_in_questions()
        }

    def hid_feedback_of(self, other: Assessment) -> bool:
        """It did, unless its class had not begun, or is of a later term."""
        first_day, opens_at = self.school_class.opens_on, self.row.opens_at
        if self.attempts.exists() or (opens_at and opens_at <= self.now):
            return True
        if first_day and first_day > self.now.date():
            return False
        last_day = other.school_class.closes_on or self.now.date() + SAME_TERM
        return self.quiz.is_exam or opens_at is None or opens_at.date() <= last_day

    def list_hidden(self, others: list[Assessment], private: set[str]) -> set[int]:
        """The students for whom it has closed, if another class's embargo hid their papers."""
        own = (list_uids(self.slots) | set(self.row.former)) & private
        is_hidden = any(
            other.hid_feedback_of(self)
            and (other.row.closes_at or other.quiz.is_exam or not self.school_class.archived_at)
            for other in others
            if other.school_class != self.school_class and own & list_uids(other.slots)
        )
        users = self.attempts.values_list("user", flat=True) if is_hidden else ()
        return {user for user in users if self.find_date("closes_at", user) <= self.now}

    def list_omitted(self, others: list[Assessment], private: set[str]) -> list[str]:
        is_shown = self.was_shown("key", None, self.row.fixed_keys)
        asked = {
            uid
            for other in others
            if other.school_class != self.school_class
            if not is_shown or other.hid_feedback_of(self)
            for uid in list_uids(other.slots)
        }
        return sorted((list_uids(self.slots) | set(self.row.former)) & asked & private)

    def convert(self, others: list[Assessment], private: set[str]) -> None:
        row = self.row
        if not row.extends_dates:
            self.store_dates()
        if not row.counts_gain:
            self.store_start()
        if self.is_homework:
            fields = {
                "is_homework": True,
                "attempts_max": None,
                "kept_versions": {},
                "kept_slots": None,
            }
        else:
            kinds = [] if self.quiz.task else map(classify, self.load_versions().values())
            row.fixed_keys = max([row.fixed_keys, *kinds])
            fields = self.choose_results(self.list_hidden(others, private))
            fields["omitted"] = self.list_omitted(others, private)
            is_unbegun = not (
                self.attempts.exists() or row.mode == "paper" or self.ends_at <= self.now
            )
            if is_unbegun and self.quiz.lesson_id and not self.quiz.is_exam:
                self.swap_fixed_keys()
            is_kept = row.kept_slots is not None or self.slots != self.quiz.slots
            fields |= {"kept_slots": self.slots if is_kept else None, "layout": row.layout}
            fields["fixed_keys"] = row.fixed_keys
        type(row).objects.filter(pk=row.pk).update(**fields)


def make_private(apps: Any, uids: set[str]) -> None:
    """The quizzes in which these questions are written, in their lessons' texts and drafts too."""
    questions, quizzes = (apps.get_model("lessons", name).objects for name in ("Question", "Quiz"))
    holding = questions.filter(uid__in=uids).values("lesson")
    for lesson in apps.get_model("lessons", "Lesson").objects.filter(pk__in=holding):
        field = "published" if lesson.published else "withdrawn"
        standing = getattr(lesson, field)
        if standing is None or (
            standing.origin == "file" and course_files.is_built_in(lesson.number)
        ):
            continue  # its questions were built into an earlier release
        source, drafts = standing.source, list(lesson.drafts.all())
        for quiz in quizzes.filter(lesson=lesson, is_asked=True, is_exam=False):
            if (own := list_uids([slot for slot in quiz.slots if "borrowed" not in slot])) & uids:
                source = privacy.make_private(source, quiz.name)
                for draft in drafts:
                    draft.source = privacy.make_private(draft.source, quiz.name)
                changes = {"is_exam": True, "public_display": quiz.display, "display": "card"}
                quizzes.filter(pk=quiz.pk).update(**changes)
                questions.filter(uid__in=own, lesson=lesson).update(is_private=True)
        if source == standing.source:
            continue
        revision = lesson.revisions.create(
            n=lesson.revisions.aggregate(n=Max("n"))["n"] + 1,
            source=source,
            sha256=sha256(source.encode()).hexdigest(),
            origin="admin",
            author_id=standing.author_id,
            note="An upgrade made quizzes private that a class was to be asked for marks",
        )
        type(lesson).objects.filter(pk=lesson.pk).update(**{field: revision})
        for draft in drafts:
            base = revision.n if draft.base == standing.n else draft.base
            lesson.drafts.filter(pk=draft.pk).update(
                source=draft.source, base=base, saves=draft.saves + 1
            )


def convert_assessments(apps: Any, schema_editor: Any) -> None:
    rows = apps.get_model("quizzes", "QuizSchedule").objects.select_related("quiz", "school_class")
    assessments = [Assessment(apps, row) for row in rows.order_by("pk")]
    make_private(apps, {uid for one in assessments for uid in one.list_own_embargoed()})
    questions = apps.get_model("lessons", "Question").objects
    private = set(questions.filter(is_private=True).values_list("uid", flat=True))
    imposing = [one for one in assessments if one.imposed_embargo]
    for assessment in assessments:
        assessment.convert(imposing, private)


def fill_class_days(apps: Any, schema_editor: Any) -> None:
    classes = apps.get_model("classes", "SchoolClass")._base_manager
    for plan in apps.get_model("planning", "Plan").objects.select_related("school_class"):
        first_day, last_day = plan.school_class.opens_on, plan.school_class.closes_on
        first_day = first_day or min(plan.first_day, last_day or plan.first_day)
        planned = plan.first_day + timedelta(weeks=plan.weeks.count(), days=-1)
        days = {"opens_on": first_day, "closes_on": last_day or max(planned, first_day)}
        classes.filter(pk=plan.school_class_id).update(**days)


class Migration(migrations.Migration):
    dependencies = [
        ("quizzes", "0039_homework"),
        ("classes", "0015_claims"),
        ("lessons", "0028_public_display"),
        ("planning", "0006_withheld_pages"),
    ]

    operations = [
        migrations.RunPython(convert_assessments, migrations.RunPython.noop),
        migrations.RunPython(fill_class_days, migrations.RunPython.noop),
        migrations.RunSQL("SET CONSTRAINTS ALL IMMEDIATE", migrations.RunSQL.noop),
    ]
