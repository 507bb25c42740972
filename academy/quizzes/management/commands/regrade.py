"""`manage.py regrade`"""

from argparse import RawDescriptionHelpFormatter
from typing import Any

from django.core.management.base import CommandError, CommandParser

from academy.classes.models import SchoolClass
from academy.quizzes.models import QuizSchedule, RegradeDelta, RegradeRun
from academy.quizzes.regrades import effects, modes, question_changes, reach, replay, requests
from academy.runtime.commands import UncheckedCommand
from academy.site.refusals import Refused
from lessons.models import Question

HELP = """
Mark answers again. Without --apply nothing is changed.

  regrade q-8-5-votes --class 3 --mode new_key
                      the dry run for one question in one class
  regrade --challenge play all graded challenges again; exit 1 if a verdict differs
  regrade --challenge elect-after-crash --lab raft
                      play only this one again

--apply writes the marks that were shown, with --reason. A question gets a lasting rule in each
assessment that has asked it, which you can take back on the pages of the class.
"""
MODES = modes.METHODS


class Command(UncheckedCommand):
    help = HELP

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        return super().create_parser(
            prog_name, subcommand, formatter_class=RawDescriptionHelpFormatter, **kwargs
        )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("question", nargs="?", metavar="QUESTION", help="the id of a question")
        parser.add_argument(
            "--challenge",
            nargs="?",
            const="",
            metavar="NAME",
            help="play graded challenges again: all of them, or those with this name",
        )
        parser.add_argument(
            "--lab", default="", metavar="SLUG", help="with --challenge: only those in this lab"
        )
        parser.add_argument(
            "--class",
            dest="school_class",
            type=int,
            metavar="PK",
            help="the number in the address of the class's page",
        )
        parser.add_argument("--mode", choices=MODES, default="new_key")
        parser.add_argument("--apply", action="store_true", help="write the new marks")
        parser.add_argument(
            "--reason", default="", help="kept with every mark; the students read it"
        )

    def handle(
        self, *args: Any, question: str | None, challenge: str | None, **options: Any
    ) -> None:
        if (question is None) == (challenge is None):
            raise CommandError(
                "Expected the id of a question, or --challenge. See `manage.py regrade --help`."
            )
        if options["apply"] and not options["reason"].strip():
            raise CommandError(
                "--apply needs --reason: it is kept with every mark and the students read it."
            )
        school_class = self.school_class(options["school_class"])
        if challenge is None:
            self.question(str(question), school_class, options)
        else:
            self.challenges(challenge, school_class, options)

    def school_class(self, pk: int | None) -> SchoolClass | None:
        if pk is None:
            return None
        found = SchoolClass.objects.filter(pk=pk).first()
        if found is None:
            known = ", ".join(
                f"{one.pk} ({one})" for one in SchoolClass.objects.order_by("pk")[:10]
            )
            raise CommandError(f"There is no class {pk}. There are: {known or 'none'}.")
        return found

    # A question

    def question(self, uid: str, school_class: SchoolClass | None, options: dict[str, Any]) -> None:
        if school_class is None:
            raise CommandError(
                "Expected --class PK, because a question is marked again in one class only."
            )
        found = Question.objects.filter(uid=uid).exclude(current=None).first()
        if found is None:
            raise CommandError(f"There is no question {uid!r} that was published.")
        assessments = reach.list_assessments(school_class, found)
        asked = {schedule: reach.list_versions(schedule, found) for schedule in assessments}
        if not any(asked.values()):
            self.stdout.write(f"Nobody in {school_class} has been asked {uid}.")
        try:
            for schedule in filter(asked.get, asked):
                self.regrade(found, schedule, [version.pk for version in asked[schedule]], options)
        except Refused as error:
            raise CommandError(str(error)) from error

    def regrade(
        self,
        question: Question,
        schedule: QuizSchedule,
        versions: list[int],
        options: dict[str, Any],
    ) -> None:
        scope: dict[str, Any] = {"schedule": schedule, "versions": versions}
        run = requests.plan(
            question, schedule.school_class, options["mode"], None, options["reason"], **scope
        )
        self.stdout.write(f"In {schedule.quiz}:")
        self.tell(requests.finish(run))
        if options["apply"]:
            self.write(run, options["reason"])
        else:
            requests.discard(run.pk)

    def tell(self, run: RegradeRun) -> None:
        rows = run.deltas.select_related("item__attempt__user").order_by(
            "item__attempt__user__username", "pk"
        )
        for one in rows:
            self.stdout.write(line(one))
        effect = effects.of_deltas(run)
        self.stdout.write(
            f"{effect.answers} answers, to version {run.to_version.n}: {effect.up} up, "
            f"{effect.down} down, {effect.same} the same, {effect.out} no longer counted, "
            f"{effect.left} not changed; {effect.passes} pass now, {effect.fails} no longer "
            "pass." + (f" {effect.waiting} to be marked." if effect.waiting else "")
        )

    def write(self, run: RegradeRun, reason: str) -> None:
        requests.apply(run.pk, actor=None, reason=reason)
        done = requests.finish(run)
        if done.state != RegradeRun.State.APPLIED:
            raise CommandError(
                f"Regrade {run.pk} is {done.get_state_display()}: {done.error} The workers try "
                "it again."
            )
        self.stdout.write(f"Regrade {run.pk} is applied.")

    # Challenges

    def challenges(
        self, name: str, school_class: SchoolClass | None, options: dict[str, Any]
    ) -> None:
        found = []
        for one in replay.replays(school_class, options["lab"], name):
            found.append(one)
            if one.cannot:
                self.stdout.write(f"not played: {replay.title(one)}: {one.cannot}")
            elif one.differences:
                self.stdout.write(f"differs: {replay.title(one)}")
                for fact, (was, now) in one.differences.items():
                    self.stdout.write(f"    {fact}: stored {was!r}, played again {now!r}")
        different = [one for one in found if one.differences]
        unplayed = sum(bool(one.cannot) for one in found)
        self.stdout.write(
            f"{len(found) - unplayed} played again, {len(different)} differ, {unplayed} could not "
            f"be played."
        )
        if options["apply"]:
            self.apply_replays(different, options["reason"])
        elif different:
            raise CommandError(
                f"{len(different)} of {len(found)} verdicts differ from what was stored."
            )

    def apply_replays(self, different: list[replay.Replay], reason: str) -> None:
        for one in different:
            if replay.correct_mark(one, reason):
                self.stdout.write(f"marked again: {replay.title(one)}")
            else:
                self.stdout.write(f"not changed: {replay.title(one)}: another mark counts now.")


def line(one: RegradeDelta) -> str:
    attempt, plain = one.item.attempt, question_changes.plain
    if one.new["left"]:
        return f"{attempt.user}, attempt {attempt.label}: not changed. {one.note}"
    if one.new.get("waits"):
        return f"{attempt.user}, attempt {attempt.label}: to be marked. {one.note}".rstrip()
    flip = {1: ", passes now", -1: ", no longer passes"}.get(one.pass_flip, "")
    old, new = (
        f"{plain(one.old_points)} of {plain(one.old_max)}" if one.new["of"] else "no mark",
        f"{plain(one.new_points)} of {plain(one.new_max)}",
    )
    return (
        f"{attempt.user}, attempt {attempt.label}: {old} -> {new} "
        f"({'+' if one.gain > 0 else ''}{plain(one.gain)}{flip})"
    )
