"""A seat in words, as one row of Live. Those who need the staff come first."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.urls import reverse

from academy.classes.access import Access
from academy.exams.invigilation import student_actions
from academy.exams.invigilation.seats import MINUTE, Kind, Seat
from academy.formats.plurals import counted
from academy.gradebook import cautions
from academy.gradebook.standings import Status
from academy.grants.rights import may_grant
from academy.quizzes.models import Mode
from academy.quizzes.models.attempts import EndReason
from academy.quizzes.schedules import placements
from labs.users import User

LATE = timedelta(minutes=5)  # after the opening; from then on, an empty seat needs the staff
AT_THE_DOOR = timedelta(minutes=10)  # for which a refusal does
GRANT = "grant"  # the action whose form is a page of its own
WRITING, WAITING, SUBMITTED, EXCUSED = GROUPS = ("writing", "waiting", "submitted", "excused")


@dataclass(frozen=True, slots=True)
class Need:
    rank: int  # lower is more urgent
    text: str
    action: str = ""  # a key of `student_actions.ACTIONS`, or GRANT
    button: str = ""


@dataclass(slots=True, kw_only=True)
class Row:
    id: int
    name: str
    section: str
    search: str
    group: str
    state: str
    notes: str
    need: Need | None
    has_button: bool
    answered: int
    size: int
    left: str
    extra: str
    contact: str
    grant_url: str = ""

    @property
    def order(self) -> tuple[bool, int, str]:
        rank = self.need.rank if self.need else GROUPS.index(self.group)
        return self.need is None, rank, self.name.casefold()


def build_row(seat: Seat, may: Access, actor: User) -> Row:
    member, needs = seat.enrolment, list(list_needs(seat))
    group, state = describe_state(seat)
    action = student_actions.ACTIONS.get(needs[0].action) if needs else None
    texts = list(dict.fromkeys([*([need.text for need in needs] or [state]), *list_notes(seat)]))
    if needs and (group == SUBMITTED or seat.has_hidden_work):
        texts.insert(1, state)
    section = member.section.name if member.section else ""
    return Row(
        id=member.pk,
        name=member.name,
        section=section,
        search=f"{member.name} {member.user.username} {member.student_number} {section}",
        group=group,
        state=texts[0],
        notes=" · ".join(text[0].lower() + text[1:] for text in texts[1:]),
        need=needs[0] if needs else None,
        has_button=action is not None and action(seat, may, actor).is_offered,
        grant_url=locate_grant(seat, may) if needs and needs[0].action == GRANT else "",
        answered=seat.answered,
        size=seat.size,
        left=describe_time_left(seat),
        extra=describe_extra_time(seat) if group in (WRITING, WAITING) else "",
        contact=describe_contact(seat),
    )


def locate_grant(seat: Seat, may: Access) -> str:
    schedule = seat.schedule
    if not may_grant(may, schedule.school_class, schedule):
        return ""
    live = reverse("invigilation:live", args=[schedule.school_class_id, schedule.pk])
    place = [schedule.school_class_id, seat.enrolment.pk]
    return reverse("grants:student", args=place, query={"for": schedule.pk, "next": live})


def describe_state(seat: Seat) -> tuple[str, str]:
    match seat.status:
        case Status.WRITING:
            return WRITING, "Needs the new code" if seat.awaits_device else "Writing"
        case Status.EXCUSED:
            return EXCUSED, "Excused"
        case Status.DONE if seat.finished_at:
            return SUBMITTED, describe_ending(seat)
        case Status.DONE if seat.schedule.mode != Mode.PAPER:
            return WAITING, "No attempt"
        case _:
            return WAITING, describe_wait(seat)


def describe_ending(seat: Seat) -> str:
    attempt = seat.attempt
    if attempt is None or attempt.submitted_at is None:
        return "Paper marked"
    ending = "Time ran out" if attempt.has_timed_out else "Submitted"
    if attempt.finalize_reason == EndReason.STAFF:
        ending = "Ended by staff"
    return f"{ending} {format_when(attempt.submitted_at, seat)}"


def describe_wait(seat: Seat) -> str:
    opens_at = seat.rules.opens_at
    if seat.make_up_at:
        return f"Make-up {format_when(seat.make_up_at, seat)}"
    if seat.schedule.mode == Mode.PAPER:
        return "On paper"
    if opens_at and seat.at < opens_at:
        return f"Opens {format_when(opens_at, seat)}"
    return "Missed" if seat.status is Status.MISSED else "Not begun"


def list_needs(seat: Seat) -> Iterator[Need]:
    refusal, lost = seat.refusal, seat.lost_minutes
    add_time = ("time", f"Add {lost} min") if lost else ()
    if seat.guess:
        label = seat.guess.invitation.name or "a student on the roster"
        yield Need(-1, f"May be {label}, who has extra time", "match", "Confirm the match")
    if refusal and seat.may_enter and seat.at - refusal.at < AT_THE_DOOR:
        yield Need(0, describe_refusal(seat), "admit", "Admit")
    if seat.asked and (item := seat.asked[0].item):
        yield Need(1, f"Asks about question {item.slot}", "reply", "Reply")
    if seat.is_silent and seat.contact_at:
        yield Need(2, f"No contact for {format_span(seat.at - seat.contact_at)}", *add_time)
    elif lost:
        yield Need(2, f"Lost {lost} min", *add_time)
    if owed := seat.owed_minutes:
        yield Need(2, f"Ended without {owed} min of extra time", "reopen", "Reopen")
    if seat.displaced:
        answers = counted(len(seat.displaced), "answer")
        yield Need(3, f"{answers} from another device", "review", "Review")
    if is_absent(seat):
        text = "Missed" if seat.status is Status.MISSED else "Not begun"
        yield Need(4, text, GRANT, "Set a make-up")
    if seat.has_hidden_work:
        remedy = ("unexcuse", "Count it again") if seat.is_excused else ("lift", "Lift the mark")
        yield Need(5, "Later work does not count", *remedy)


def is_absent(seat: Seat) -> bool:
    is_missing = seat.status in (Status.OPEN, Status.MISSED) and seat.attempt is None
    if not is_missing or seat.schedule.mode == Mode.PAPER:
        return False
    is_in_room = seat.schedule.mode == Mode.ROOM
    if seat.status is Status.MISSED:
        return is_in_room or seat.schedule.quiz.is_exam
    is_late = seat.at - (seat.rules.opens_at or seat.at) > LATE
    return is_in_room and is_late and not seat.is_admitted


def list_notes(seat: Seat) -> Iterator[str]:
    if seat.refusal:
        yield describe_refusal(seat)
    if seat.decision and seat.status is not Status.EXCUSED:
        yield "Excused" if seat.is_excused else cautions.name_decision(seat.decision)
    if seat.list_exposed_attempts():
        yield "Answered after the solutions were shown"
    if not seat.attempt and seat.excluded:
        yield "An earlier attempt was excluded"
    if seat.is_admitted and seat.may_enter:
        yield "Admitted without the code"
    if moves := [event.at for event in seat.events if event.kind == Kind.MOVED]:
        times = f" {len(moves)} times, last" if moves[1:] else ""
        yield f"Changed device{times} {format_when(moves[-1], seat)}"
    if not (seat.attempt and seat.is_writing):
        return
    if seat.attempt.reopened_until:
        yield "Reopened"
    if short := seat.short_minutes:
        yield f"Began late, {short} min short"


def describe_refusal(seat: Seat) -> str:
    assert seat.refusal
    return f"{seat.refusal.get_kind_display()} {format_when(seat.refusal.at, seat)}"


def describe_time_left(seat: Seat) -> str:
    if seat.ends_at is None:
        return "no limit" if seat.is_writing else ""
    return format_span(seat.ends_at - seat.at) if seat.at < seat.ends_at else "time is up"


def describe_extra_time(seat: Seat) -> str:
    own_s, usual_s = seat.rules.time_limit_s, seat.schedule.time_limit_s
    factor = (seat.override and seat.override.time_factor) or seat.enrolment.time_factor
    is_stretched = factor and placements.measure_window_s(seat.schedule)
    if factor and (is_stretched or (usual_s and own_s == int(usual_s * factor))):
        return f"\N{MULTIPLICATION SIGN} {factor.normalize():f}"
    if not (own_s and usual_s and own_s > usual_s):
        return ""
    extra = timedelta(seconds=own_s - usual_s)
    return f"+ {format_span(extra)}" if extra >= MINUTE else ""


def describe_contact(seat: Seat) -> str:
    if not (seat.is_writing and seat.contact_at):
        return ""
    silence = seat.at - seat.contact_at
    return "just now" if silence < MINUTE else f"{format_span(silence)} ago"


def format_span(span: timedelta) -> str:
    minutes = span // MINUTE
    if minutes < 180:
        return f"{minutes} min" if minutes else "under 1 min"
    return f"{minutes // 60} h" if span.days < 2 else f"{span.days} days"


def format_when(at: datetime, seat: Seat) -> str:
    """On the class's clock, and with the date unless it is today's."""
    zone = seat.schedule.school_class.zone
    local = at.astimezone(zone)
    day = "" if local.date() == seat.at.astimezone(zone).date() else f"on {local.day} {local:%b} "
    return f"{day}at {local:%H:%M}"
