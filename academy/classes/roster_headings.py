"""Headings of a roster as Moodle, Canvas and people write them: English, German, French, Spanish.

Only letters and digits count, so "E-Mail-Adresse", "e-mail adresse" and "Email_Adresse" are one.
"""

import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass

# What a column holds, and the headings that say so.
HEADINGS = {
    "username": """username user login login_id login_name account account_name
        SIS_Login_ID NetID benutzername benutzer anmeldename nutzername benutzerkennung kennung
        nom_d'utilisateur identifiant identifiant_de_connexion utilisateur
        nombre_de_usuario nombre_usuario usuario""",
    "sis": "SIS_ID SIS_User_ID Student_SIS_ID User_SIS_ID",  # beside Canvas's own "Student ID"
    "number": """ID_number student_ID student_number SID
        student_no student_nr student_num student_ID_number matriculation_number matric_no
        registration_number roll_number roll_no EMPLID Banner_ID campus_ID university_ID
        UIN OrgDefinedId
        ID-Nummer matrikelnummer matrikelnr matrikel matr.-nr. mtknr
        numéro_d'identification numéro_d'étudiant numéro_étudiant code_étudiant
        número_de_ID número_de_identificación número_de_matrícula matrícula
        numéro_de_matricule matricule""",
    "id": "ID",
    "section": """section sections section_name section_number class_section course_section
        lab_section sec sect sección secciones""",
    "group": """group groups group1 group_name tutorial_group lab_group
        gruppe gruppen übungsgruppe groupe groupes grupo grupos""",
    "status": """status enrollment_status enrolment_status enrollment_state
        enrolment_state enroll_status enrl_status registration_status reg_status student_status
        course_status class_status status_code status_note workflow_state
        anmeldestatus teilnahmestatus teilnehmerstatus einschreibestatus belegungsstatus
        statut statut_d'inscription état_d'inscription estatus estado_de_matrícula
        estado_de_la_matrícula estado situación""",
    "student": "student",
    "email": """email email_address mail mail_address student_email campus_email
        e-mail-adresse mailadresse
        courriel adresse_de_courriel adresse_e-mail adresse_mail adresse_électronique mél
        correo correo_electrónico dirección_de_correo dirección_de_correo_electrónico
        dirección_de_email dirección_email""",
    "full": """full_name student_name display_name first_name/last_name first_name/surname
        vollständiger_name vor-_und_nachname vorname/nachname
        nom_complet prénom_et_nom prénom/nom
        nombre_completo nombre_y_apellidos nombre/apellidos""",
    "sortable": """sortable_name last_name,_first_name surname,_first_name last_name/first_name
        last,_first name_(last,_first) student_name_(last,_first)
        nachname,_vorname name,_vorname nom_et_prénom nom,_prénom nom/prénom
        apellidos_y_nombre apellidos,_nombre""",
    "name": "name nom nombre",
    "first": """first_name first_names given_name given_names forename forenames
        student_first student_first_name legal_first_name
        vorname vornamen rufname prénom prénoms nombres nombre(s)""",
    "last": """last_name last_names surname surnames family_name student_last_name legal_last_name
        student_last nachname familienname zuname nom_de_famille noms_de_famille
        apellido apellidos apellido_1 apellido_2 primer_apellido segundo_apellido""",
}

# The fields to which a column can be assigned.
IDENTIFYING = {
    "username": "user name",
    "email": "email address",
    "number": "student number",
    "name": "full name",
    "first": "first name",
    "last": "last name",
}
ROLES = IDENTIFYING | {"section": "section", "status": "enrolment status"}
REPEATABLE = ("first", "last", "status")


def key(heading: str) -> str:
    letters = unicodedata.normalize("NFKD", heading).casefold()
    return "".join(letter for letter in letters if letter.isalnum())


KINDS = {key(heading): kind for kind, headings in HEADINGS.items() for heading in headings.split()}
SHORT = {"first": "first", "last": "last"}  # only as a pair, since one alone may title a mark
CANVAS = key("SIS Login ID")
CANVAS_WITHOUT_SIS = ["student", "id", "section"]


@dataclass(frozen=True, slots=True, kw_only=True)
class ColumnPositions:
    """Where in a row a person's details are."""

    username: int | None = None
    email: int | None = None
    name: int | None = None
    number: int | None = None
    section: int | None = None
    firsts: Sequence[int] = ()
    lasts: Sequence[int] = ()
    statuses: Sequence[int] = ()
    is_sortable: bool = False  # the name may be "Lovelace, Ada"
    is_canvas: bool = False

    @property
    def used(self) -> set[int]:
        """The columns that say who a row is about, which the section does not."""
        places = (self.username, self.email, self.name, self.number, *self.firsts, *self.lasts)
        return {at for at in places if at is not None}


def guess_roles(heads: Sequence[str]) -> list[str]:
    """For each column one of ROLES, or ""."""
    keys = [key(heading) for heading in heads]
    found: dict[str, list[int]] = {kind: [] for kind in HEADINGS}
    kinds = KINDS | SHORT if SHORT.keys() <= set(keys) else KINDS
    for at, heading in enumerate(keys):
        if kind := kinds.get(heading):
            found["number" if kind == "student" and "#" in heads[at] else kind].append(at)
    is_named = any(found[kind] for kind in ("full", "sortable", "name", "first", "last"))
    numbers = found["sis"] or found["number"]
    is_login = not numbers and (is_named or not found["email"])  # else "Student" has names
    usernames = (found["username"] or found["student"] * is_login)[:1]
    # "ID" is a registrar's student number, but in Canvas it is the key of its own database.
    is_id_used = (usernames or found["email"] or is_named) and not is_of_canvas(heads)
    names, firsts, lasts = found["name"], found["first"], found["last"]
    if names and bool(firsts) != bool(lasts):  # "Name, Vorname" and "Nombre, Apellidos"
        firsts, lasts, names = firsts or names, lasts or names, []
    sortable = [at for at in found["sortable"] + found["student"] if at not in usernames]
    taken = {
        "username": usernames,
        "email": found["email"][:1],
        "number": (numbers or found["id"] * bool(is_id_used))[:1],
        "name": (found["full"] or names or sortable)[:1],
        "first": firsts,
        "last": lasts,
        "section": (found["section"] or found["group"])[:1],
        "status": found["status"],
    }
    roles = {at: role for role, columns in taken.items() for at in columns}
    return [roles.get(at, "") for at in range(len(heads))]


def is_of_canvas(heads: Sequence[str]) -> bool:
    keys = [key(heading) for heading in heads]
    return CANVAS in keys or keys[:3] == CANVAS_WITHOUT_SIS


def places(heads: Sequence[str], roles: Sequence[str] = ()) -> ColumnPositions | None:
    """By these roles, or else by the guessed ones. None where no column tells people apart."""
    roles = roles or guess_roles(heads)
    found = {role: [at for at, own in enumerate(roles) if own == role] for role in ROLES}
    if not (found["username"] or found["number"] or found["email"]):
        return None
    kinds = [KINDS.get(key(heading)) for heading in heads]
    logins = [at for at in found["number"] if kinds[at] != "id" or not found["email"]]
    return ColumnPositions(
        username=first(found["username"] or logins),
        email=first(found["email"]),
        name=first(found["name"]),
        number=first(found["number"]),
        section=first(found["section"]),
        firsts=found["first"],
        lasts=found["last"],
        statuses=found["status"],
        is_sortable=not any(kinds[at] in ("full", "name") for at in found["name"]),
        is_canvas=is_of_canvas(heads),
    )


def first(found: Sequence[int]) -> int | None:
    return found[0] if found else None
