"""A QTI 1.2 package in the shape of Canvas's own exports. A pool becomes a question group."""

import hashlib
import io
import zipfile
from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal
from xml.etree.ElementTree import Element, indent, tostring

from lessons.exchange.outgoing import Answer, NoEquivalent, Outgoing, OutgoingQuiz
from lessons.exchange.xml_tree import add
from lessons.questions import numbers

EXTENSION = "qti.zip"
RESPONSE = "response1"


def address(picture: str) -> str:
    return f"$IMS-CC-FILEBASE$/{picture}"


class Item:
    def __init__(self, out: Outgoing, kind: str) -> None:
        self.out, uid = out, out.question.uid
        self.element = Element("item", ident=uid, title=uid)
        metadata = add(add(self.element, "itemmetadata"), "qtimetadata")
        for label, value in (("question_type", kind), ("points_possible", out.question.points)):
            field = add(metadata, "qtimetadatafield")
            add(field, "fieldlabel", label)
            add(field, "fieldentry", str(value))
        self.presentation = add(self.element, "presentation")
        material(self.presentation, f"<div>{out.prompt()}</div>")
        self.processing = add(self.element, "resprocessing")
        score = {"maxvalue": "100", "minvalue": "0", "varname": "SCORE", "vartype": "Decimal"}
        add(add(self.processing, "outcomes"), "decvar", **score)
        if out.why:
            add(self.condition(feedback=("general_fb", out.why)), "other")

    def condition(
        self, score: str = "", action: str = "Set", feedback: tuple[str, str] = ("", "")
    ) -> Element:
        """Returns the element that takes its tests. `feedback` is an id and its HTML."""
        goes_on = "No" if score and action == "Set" else "Yes"
        made = add(self.processing, "respcondition", **{"continue": goes_on})
        tests = add(made, "conditionvar")
        if score:
            add(made, "setvar", score, action=action, varname="SCORE")
        ident, html = feedback
        if html:
            add(made, "displayfeedback", feedbacktype="Response", linkrefid=ident)
            material(add(add(self.element, "itemfeedback", ident=ident), "flow_mat"), html)
        return tests

    def text_field(self, **attributes: str) -> None:
        response = add(self.presentation, "response_str", ident=RESPONSE, rcardinality="Single")
        add(add(response, "render_fib", **attributes), "response_label", ident="answer1")

    def right_values(self) -> list[Answer]:
        values = self.out.values()
        if any(one.share < 1 for one in values):
            self.out.note("Canvas lists only right answers, so the others were left out.")
        return [one for one in values if one.share == 1]


def material(parent: Element, text: str, kind: str = "text/html") -> None:
    add(add(parent, "material"), "mattext", text, texttype=kind)


def equal(parent: Element, value: str, response: str = RESPONSE) -> None:
    add(parent, "varequal", value, respident=response)


def choices(item: Item) -> None:
    question, answers = item.out.question, dict(enumerate(item.out.choices(), 1))
    many = question.type == "multiple"
    cardinality = "Multiple" if many else "Single"
    response = add(item.presentation, "response_lid", ident=RESPONSE, rcardinality=cardinality)
    keeps_order = item.out.keeps_order or question.type == "truefalse"
    labels = add(response, "render_choice", shuffle="No" if keeps_order else "Yes")
    for n, one in answers.items():
        label = add(labels, "response_label", ident=str(n))
        material(label, one.text, "text/plain" if question.type == "truefalse" else "text/html")
        if question.items[n - 1].id in item.out.pinned and not keeps_order:
            label.set("rshuffle", "No")
        if one.feedback:
            equal(item.condition(feedback=(f"{n}_fb", one.feedback)), str(n))
    tests = add(item.condition("100"), "and") if many else item.condition("100")
    for n, one in answers.items():
        if one.share > 0 or many:
            equal(tests if one.share > 0 else add(tests, "not"), str(n))
    if item.out.pinned:
        item.out.note("Canvas shuffles the choices of all questions or of none, so now of none.")
    sizes = {round(abs(one.share), 3) for one in answers.values()}
    if many and (question.rule == "all_or_nothing" or len(sizes) > 1):
        item.out.note(
            "Canvas gives an equal part for each right choice, and takes one off per wrong."
        )


def short(item: Item) -> None:
    item.text_field()
    answers = item.right_values()
    for n, one in enumerate(answers, 1):
        if one.feedback:
            equal(item.condition(feedback=(f"{n}_fb", one.feedback)), one.text)
    tests = item.condition("100")
    for one in answers:
        equal(tests, one.text)


def numeric(item: Item) -> None:
    item.text_field(fibtype="Decimal")
    for n, one in enumerate(item.right_values(), 1):
        (low, high), tests = one.span, item.condition("100", feedback=(f"{n}_fb", one.feedback))
        if ".." not in one.text:
            either = add(tests, "or")
            equal(either, numbers.shortest((low + high) / 2))
            tests = add(either, "and")
        add(tests, "vargte", numbers.shortest(low), respident=RESPONSE)
        add(tests, "varlte", numbers.shortest(high), respident=RESPONSE)


def matching(item: Item) -> None:
    pairs = item.out.pairs()
    matches = {match: str(100 + n) for n, (_, match, _) in enumerate(pairs)}
    asked = [pair for pair in pairs if pair[0]]
    for n, (text, right, said) in enumerate(asked, 1):
        ident = f"response_{n}"
        response = add(item.presentation, "response_lid", ident=ident)
        material(response, text)
        labels = add(response, "render_choice")
        for match, label in matches.items():
            material(add(labels, "response_label", ident=label), match, "text/plain")
        equal(item.condition(f"{Decimal(100) / len(asked):.2f}", "Add"), matches[right], ident)
        if said:
            equal(add(item.condition(feedback=(f"{n}_fb", said)), "not"), matches[right], ident)


def ordering(item: Item) -> None:
    item.out.lose_feedback()
    item.out.note("Canvas has ordering only in New Quizzes, where it is all or nothing.")
    response = add(item.presentation, "response_lid", ident=RESPONSE, rcardinality="Ordered")
    shown = add(add(response, "render_extension"), "ims_render_object", shuffle="Yes")
    labels, tests = add(shown, "flow_label"), item.condition("100")
    for step in item.out.question.items:
        material(add(labels, "response_label", ident=step.id), item.out.html(step.text))
        equal(tests, step.id)


def by_hand(item: Item) -> None:
    item.out.lose_rubric()
    if item.out.question.type == "essay":
        item.text_field()
    add(item.condition(), "other")


TYPES: dict[str, tuple[str, Callable[[Item], None]]] = {
    "single": ("multiple_choice_question", choices),
    "multiple": ("multiple_answers_question", choices),
    "truefalse": ("true_false_question", choices),
    "short": ("short_answer_question", short),
    "numeric": ("numerical_question", numeric),
    "matching": ("matching_question", matching),
    "ordering": ("ordering_question", ordering),
    "essay": ("essay_question", by_hand),
    "fileupload": ("file_upload_question", by_hand),
}


def question(out: Outgoing) -> Element:
    if out.question.type not in TYPES:
        raise NoEquivalent
    kind, fill = TYPES[out.question.type]
    item = Item(out, kind)
    fill(item)
    return item.element


def document(quizzes: Sequence[OutgoingQuiz]) -> bytes:
    idents, documents = [], {}
    files: dict[str, bytes] = {}
    for quiz in quizzes:
        questions = [out for out, _ in quiz.questions]
        uids = " ".join(out.question.uid for out in questions)
        ident = f"g{hashlib.sha256(f'{quiz.title} {uids}'.encode()).hexdigest()[:32]}"
        if ident in idents:  # another quiz of this title, from which everything was left out too
            continue
        idents.append(ident)
        documents[f"{ident}/{ident}.xml"] = assessment(
            ident, quiz.title, quiz.questions, quiz.picks
        )
        documents[f"{ident}/assessment_meta.xml"] = settings(ident, quiz.title, questions)
        for out in questions:
            files |= {f"web_resources/{name}": data for name, data in out.pictures.items()}
    documents = {"imsmanifest.xml": manifest(idents, sorted(files))} | documents
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as packed:
        for path, root in documents.items():
            indent(root)
            packed.writestr(path, tostring(root, encoding="UTF-8", xml_declaration=True))
        for path, data in files.items():
            packed.writestr(path, data)
    return archive.getvalue()


def assessment(
    ident: str, title: str, questions: Sequence[tuple[Outgoing, Element]], picks: Mapping[str, int]
) -> Element:
    root = Element("questestinterop", xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2")
    quiz = add(root, "assessment", ident=ident, title=title)
    sections = {"": add(quiz, "section", ident="root_section")}
    for out, element in questions:
        pool = out.question.pool
        if pool not in sections:
            sections[pool] = add(sections[""], "section", ident=f"{ident}-{pool}", title=pool)
            selection = add(add(sections[pool], "selection_ordering"), "selection")
            size = sum(other.question.pool == pool for other, _ in questions)
            add(selection, "selection_number", str(min(picks[pool], size)))
            add(add(selection, "selection_extension"), "points_per_item", str(out.question.points))
        sections[pool].append(element)
    return root


def settings(ident: str, title: str, questions: Sequence[Outgoing]) -> Element:
    """Canvas's classic quizzes take the order of choices from here, and not from each item."""
    root = Element("quiz", identifier=ident, xmlns="http://canvas.instructure.com/xsd/cccv1p0")
    add(root, "title", title)
    add(root, "shuffle_answers", str(not any(out.pinned for out in questions)).lower())
    return root


def manifest(idents: Sequence[str], pictures: Sequence[str]) -> Element:
    namespace = "http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1"
    root = Element("manifest", identifier=f"m{idents[0]}", xmlns=namespace)
    metadata = add(root, "metadata")
    add(metadata, "schema", "IMS Content")
    add(metadata, "schemaversion", "1.1.3")
    add(root, "organizations")
    resources = add(root, "resources")
    for ident in idents:
        list_quiz(resources, ident)
    for n, path in enumerate(pictures):
        picture = add(
            resources, "resource", identifier=f"{idents[0]}-{n}", type="webcontent", href=path
        )
        add(picture, "file", href=path)
    return root


def list_quiz(resources: Element, ident: str) -> None:
    quiz = add(resources, "resource", identifier=ident, type="imsqti_xmlv1p2")
    add(quiz, "file", href=f"{ident}/{ident}.xml")
    add(quiz, "dependency", identifierref=f"{ident}-meta")
    kind, href = (
        "associatedcontent/imscc_xmlv1p1/learning-application-resource",
        f"{ident}/assessment_meta.xml",
    )
    add(
        add(resources, "resource", identifier=f"{ident}-meta", type=kind, href=href),
        "file",
        href=href,
    )
