"""Keeps a lab's fault from costing a student a mark or an attempt.

The site cannot know what the student would have achieved, so an instructor marks such a challenge.
Giving or excusing its points automatically would reward those who cause the fault on purpose.
"""

from academy.quizzes.attempts import challenges
from academy.quizzes.models import AttemptItem
from labs.models import LabFault, Run
from labs.runs import faults


def check_lab(item: AttemptItem) -> None:
    """Raises LabFaulty if a fault ended one of the item's runs, or if its lab is set aside."""
    if not challenges.is_challenge(item):
        return
    if not (known := list(LabFault.objects.filter(lab=item.dealt.get("lab", "")))):
        return
    runs = Run.objects.filter(owner=item.attempt.user_id, place=challenges.place_of(item))
    keys = set(map(str, runs.values_list("pk", flat=True)))
    # The lab may have been repaired since, so the faults of its earlier code count too.
    codes = {fault.code for fault in known if fault.created_at >= item.attempt.started_at}
    if lab := challenges.lab_of(item):
        codes.add(faults.digest_code(lab))
    parameters = faults.compute_digest(item.dealt.get("parameters"))
    guests = faults.find_guests([item.attempt.user_id], known)
    for fault in known:
        subject = faults.Subject(fault.code, parameters, "", item.attempt.user_id)
        is_set_aside = faults.explain(subject, known, guests)
        if fault.key in keys or (fault.code in codes and is_set_aside):
            raise faults.LabFaulty(fault.text)
