"""What a roster's status column says, in the words of Canvas, Moodle and registrars.

Registrars combine words freely, as in "Web Dropped" or "Course Withdrawal", so a status is read
word by word. One word that ends the enrolment is enough.
"""

import re

from academy.classes.roster_headings import key

# The beginnings of words, without accents.
ENDED = re.compile(
    r"""drop|withdr|inactiv|suspend|delet|remov|cancel|complet(ed|e$)|conclu|expir|reject|declin
    |disabl|wait|unenrol|disenrol|unregist|deregist
    |abgemeld|inaktiv|gesperrt|storn|exmatrik|zuruckgetr|abgelehnt|warteliste|ausgetragen
    |desinscri|inactif|abandon|annul|radie|attente|baja|retirad|anulad|espera""",
    re.VERBOSE,
)
ENROLLED = re.compile(
    r"""activ|current|enrol|regist|audit|invit|pending|confirm|admit|add(ed)?$|reinstat
    |aktiv|angemeld|zugelassen|eingeschrieben|immatrik|actif|inscri|matriculad|alta$""",
    re.VERBOSE,
)
NEGATIONS = {"not", "no", "non", "un", "nicht", "pas"}
# Schools define their own codes, so these are only the usual ones of Banner and PeopleSoft.
ENDED_CODES = {"d", "dc", "dd", "dw", "w", "wc", "wd", "wf", "wl", "wp", "ww"}
ENROLLED_CODES = {"", "a", "au", "e", "r", "re", "rw"}


def is_enrolled(status: str) -> bool | None:
    """None for a status that is not understood. An empty one counts as enrolled."""
    if key(status) in ENDED_CODES | ENROLLED_CODES:
        return key(status) in ENROLLED_CODES
    if key(status).startswith("bajacalifornia"):  # "Estado" also heads a part of an address
        return None
    words = [key(word) for word in re.split(r"[\W_]+", status)]
    is_negated = not NEGATIONS.isdisjoint(words)
    if any(map(ENDED.match, words)):
        return None if is_negated and not any(map(ENROLLED.match, words)) else False
    return not is_negated if any(map(ENROLLED.match, words)) else None
