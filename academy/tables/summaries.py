"""Rows that are about a table and not about a person: means, sums, points possible.

Moodle and Canvas add them to what they export, and people below their lists.
"""

import re
import unicodedata
from collections.abc import Sequence

POSSIBLE = """
Points Possible / Possible points / Maximum points / Max points / Maximum / Out of
Mögliche Punkte / Maximale Punktzahl
Points possibles / Puntos posibles
"""
OTHERS = """
Mean / Average / Overall average / Class average / Median / Standard deviation / Total / Sum
Mittelwert / Durchschnitt / Gesamtdurchschnitt / Klassendurchschnitt / Standardabweichung
Summe / Gesamt
Moyenne / Moyenne générale / Moyenne globale / Moyenne de la classe / Médiane / Écart type
Écart-type / Somme
Media / Media general / Promedio / Promedio general / Mediana / Desviación estándar
Desviación típica / Suma
"""
TEST_STUDENT = ("student, test", "test student")  # of Canvas
# A row that closes a list has one of the first words, and nothing else but fillers and numbers.
COUNTING = """total totals subtotal sum count students participants records rows end
    summe gesamt gesamtzahl gesamtsumme insgesamt anzahl studierende teilnehmer teilnehmende
    somme effectif étudiants inscrits suma totales estudiantes alumnos"""
FILLERS = """grand number no of the in student enrolled registered enrollment enrolment record row
    class section list report roster der nombre d de des général general número"""
RULED = re.compile(r"[-=*`~]{3,}")
FOOTER = re.compile(
    r"(printed|generated|created|exported|run date|report|page|confidential|(sub|grand )?total"
    r"|gedruckt|erstellt|stand|seite|(zwischen)?summe|imprimé|édité|página|impreso)[\s:]"
)


def keys(labels: str) -> frozenset[str]:
    return frozenset(
        key(label) for line in labels.split("\n") for label in line.split(" / ") if label
    )


def key(label: str) -> str:
    return unicodedata.normalize("NFC", label).strip(" :").casefold()


OF_POINTS = keys(POSSIBLE)
KNOWN = keys(OTHERS) | OF_POINTS


def is_summary(label: str) -> bool:
    return key(label) in KNOWN or is_test_student(label)


def is_test_student(name: str) -> bool:
    return key(name) in TEST_STUDENT


def is_footer(identifier: str) -> bool:
    """Whether a cell that should hold a user name or a number says "Page 1 of 3" or the like."""
    return bool(FOOTER.match(key(identifier)))


def has_points_possible(label: str) -> bool:
    return key(label) in OF_POINTS


def is_closing(cells: Sequence[str]) -> bool:
    """Whether these cells say no more than "Total", "Total students: 25" or "25 records", or
    are a ruled line.
    """
    if RULED.fullmatch("".join(cells)):
        return True
    filled = [cell for cell in dict.fromkeys(cells) if any(map(str.isalpha, cell))]
    if len(filled) == 1 and is_summary(filled[0]):
        return True
    text = key(" ".join(filled))
    words = {word for word in re.findall(r"[\w@]+(?:[.-]\w+)*", text) if not word.isdecimal()}
    counting = words.intersection(COUNTING.split())
    return bool(counting) and words - counting <= set(FILLERS.split())
