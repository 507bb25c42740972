"""Whether a title or a label may announce a solution, an answer or notes for staff.

Once a question has been asked, it is enough to mention a solution or an answer, because the author
can tick a doubt back. Before that, the words must say little else. "The solution" and "Solution: a
quorum" are how a lecture explains a design, so they count only right after a question.
"""

import re
from enum import IntEnum

ANSWERS = "It looks like a solution or an answer."
STAFF_NOTES = "It looks like notes for staff."
FOLDED = "It was folded away, so it may be a solution."

STAFF = "instructors?|teachers?|lecturers?|tutors?|staff|tas?|graders?"
AUTHORS = rf"{STAFF}|speakers?|presenters?|professors?|markers?|facilitators?|teaching assistants?"
STAFF_MATERIAL = (
    rf"(?:{AUTHORS}|teaching|grading|marking)(?:['’]s?)?[ -](?:notes?|guide|only|comments?|copy)"
)
# "Do not share state" is advice, and "Course staff" is for everybody.
NOT_FOR_STUDENTS = re.compile(
    rf"\b(?:{STAFF_MATERIAL}|(?:private|internal|confidential) notes?"
    rf"|(?:notes?|hints?|tips?) (?:for|to) (?:the )?(?:{AUTHORS}|(?:my)?self)(?: only)?"
    r"|not for (?:students|distribution)|(?:answer|solution|grading) keys?"
    r"|mark(?:ing)? scheme|solutions? manual|(?:sprecher|dozenten)notiz(?:en)?"
    r"|notas? (?:del|do) (?:orador|profess?or)|notes? (?:du présentateur|pour l['’]enseignant))\b"
    rf"|(?:^|[(\[:–—-] ?)(?:only )?for (?:the )?(?:{AUTHORS})(?: only)?\W*$"
    rf"|[(\[](?:private|confidential|{STAFF})[)\]]|^(?:confidential|todo|fixme)$"
    r"|\b(?:do not|don['’]t) (?:show|share|distribute|publish|hand out)"
    r"(?: (?:this|these|to|with|before|until|outside|students)\b|(?! ?\w))",
    re.IGNORECASE,
)
SAMPLE = r"sample|model|suggested|worked|correct|expected|example|full|my|\w+['’]s"
# "Your answer" and "Answer all questions" are addressed to students.
ANSWER = (
    r"(?<!your )(?:solutions?|answers?(?! (?:the|all|each|any|these|this|in|questions?)\b)|solns?"
    r"|sol|ans|\w*l(?:ö|oe)sung(?:en|svorschlag)?|antwort(?:en)?|corrigés?|réponses?|gabarito"
    r"|soluci[oó]n(?:es)?|resp(?:ue|o)stas?|solu[cç](?:[aã]o|[oõ]es)|答案|解答)"
    r"|(?:sample|model|suggested|correct) responses?|check your (?:answer|solution)s?"
)
EXERCISE = (
    r"(?:exercises?|questions?|tasks?|quiz(?:zes)?|homework|hw|assignments?|exams?|midterm|labs?"
    r"|(?:work)?sheet|tutorial|problem set|pset|activity|puzzle|challenge|ex|q|problems?"
    r"|aufgaben?|übung(?:en)?|frage|exercices?|ejercicios?|exercícios?)"
)
NUMBER = r"(?:#?\d[\d.,–-]*[a-z]?(?: ?\(\w\))?|\(?[a-h]\)?|[ivx]{1,4}|one|two|three|four|five)"
MENTION = re.compile(rf"\b(?:{ANSWER})\b(?!.*\?)", re.IGNORECASE)
NAME = re.compile(rf"(?:(?:{SAMPLE}) )?(?:{ANSWER})(?:\.? ?{NUMBER})?", re.IGNORECASE)
EXPLAINING = re.compile(
    r"(?:the|an?|our) (?:\w+ )?(?:solution|answer)\b(?!.*\d).*|solutions? ?[:–—-].*", re.IGNORECASE
)
MOTIVATING = re.compile(r"(?:(?:the|an?|our) (?:\w+ )*)?problem\b(?! ?(?:\d|s))", re.IGNORECASE)
EXERCISE_START = re.compile(rf"{EXERCISE}\.? ?{NUMBER}(?!\w)|(?:q|question|exercise):", re.I)
ASKING = re.compile(
    r"\?|\b(?:exercise|question|quiz|homework|exam(?!p)|task|puzzle|clicker|worksheet|^problems)"
    rf"|\b{EXERCISE} ?\d",
    re.IGNORECASE,
)
OF_WORK = re.compile(rf"{ASKING.pattern}|\b(?:assignment|midterm|lab\b|week ?\d)", re.IGNORECASE)
ORNAMENT = re.compile(r"^(?:[^\w(\[]+|\d+(?:\.\d+)*[.)]? |(?i:appendix)(?: \w)?\W+)+|[\s.:：!]+$")
BRACKETS = re.compile(r" ?[(\[][^()\[\]]*[)\]]$")
LABEL_END = re.compile(r"[:：\]]|(?<=\d)\)|\.(?: |$)| [–—-] ")
STAFF_ASIDE = re.compile(rf"\[(?:(?:for|to) (?:the )?)?(?:{AUTHORS}) ?[:：]", re.IGNORECASE)
GRADING = re.compile(r"(?:grading|marking|scoring|rubric)(?: criteria| rubric)?:", re.IGNORECASE)
TELLING = re.compile(r"(?:explanation|rationale):|the (?:\w+ )?answers? (?:is|are)\b", re.I)
BLANK = re.compile(r"[_.…? ]+|_{3,} [\w/%]{1,12}")  # which may have a unit
CONTINUED = re.compile(r"\W*\bcont(?:inued|['’]?d)?\W*$", re.IGNORECASE)
TITLE_LENGTH_MAX, LABEL_LENGTH_MAX, LABEL_WORDS_MAX = 200, 70, 5


class Asked(IntEnum):
    """When the text has last asked a question."""

    NEVER = 0
    EARLIER = 1
    JUST = 2


def judge_title(title: str, asked: Asked = Asked.NEVER) -> str:
    """Of a heading, a slide or a file, in plain words. Returns the reason, or ""."""
    words = ORNAMENT.sub("", title[:TITLE_LENGTH_MAX])
    last_part = re.split(r"[:(–—]| - ", words.rstrip(")"))[-1].strip()
    if is_doubtful(words, asked) or is_answer(last_part):
        return ANSWERS
    if NOT_FOR_STUDENTS.search(words):
        return STAFF_NOTES
    return "" if EXPLAINING.fullmatch(words) else judge_label(words)


def judge_label(text: str, asked: Asked = Asked.NEVER) -> str:
    """Of a text that may begin as "Answer: three" does. "Answer: ____" is for students to fill."""
    start = text[:LABEL_LENGTH_MAX]
    if STAFF_ASIDE.match(start) or (asked and start.startswith("Note:") and MENTION.search(text)):
        return STAFF_NOTES
    for end in LABEL_END.finditer(start):
        is_blank, is_colon = BLANK.fullmatch(text[end.end() :].strip()), end[0] in ":："
        reason = judge_name(start[: end.start()], asked if is_colon else None)
        if reason and not is_blank:
            return reason
    return ""


def judge_name(name: str, asked: Asked | None = None) -> str:
    """Of a style or of words that may be a sentence, all of which has to name such material. With
    `asked`, they are known to be a label.
    """
    if len(name) > LABEL_LENGTH_MAX or name.startswith("`") or re.search(r".\([^)]*$", name):
        return ""
    words = ORNAMENT.sub("", name.lstrip("(["))
    words = words if "(" in words else words.rstrip(")]")
    is_short = len(words.split()) <= LABEL_WORDS_MAX and not re.search(r"[?:]|\. \D", words)
    is_label = asked is not None or EXERCISE_START.search(words)
    if is_answer(words) or (is_label and is_short and is_doubtful(words, asked or Asked.NEVER)):
        return ANSWERS
    is_staff = NOT_FOR_STUDENTS.fullmatch(BRACKETS.sub("", words)) or (
        (remark := BRACKETS.search(words)) and NOT_FOR_STUDENTS.search(remark[0])
    )
    return STAFF_NOTES if is_staff else ""


def is_doubtful(words: str, asked: Asked) -> bool:
    needed = Asked.JUST if EXPLAINING.fullmatch(words) else Asked.EARLIER
    return bool(MENTION.search(words) and (asked >= needed or OF_WORK.search(words)))


def is_answer(words: str) -> bool:
    return any(NAME.fullmatch(one) for one in (words, BRACKETS.sub("", words)))
