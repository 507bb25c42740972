"""Question banks: read as people save them, written so that they come back, and hostile."""

import base64
import io
import json
import zipfile

import pytest
from defusedxml import ElementTree
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse
from PIL import Image

from lessons.authoring import checklist
from lessons.content.text import parse
from lessons.conversion.refusal import Refused
from lessons.exchange import composing, reading, writing
from lessons.media import store
from tests import quiz_source
from tests.quiz_source import CAUSE, ESSAY, ORDER, PAIRS, TRUTH, UPLOAD, VOTES, pooled, quiz_of


def read(data):
    data = data.encode() if isinstance(data, str) else data
    bank = reading.read(data, lambda data, name: f"{len(data)}.png")
    return [reading.summary(one) for one in bank.entries]


def brief(question):
    """The type, and each answer with its mark, weight or match."""
    columns = ("mark", "weight", "text", "answer")
    rows = [" ".join(filter(None, map(row.get, columns))) for row in question["answers"]]
    return f"{question['type']}: {'; '.join(rows)}"


def zipped(files, compression=zipfile.ZIP_DEFLATED):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", compression) as packed:
        for name, data in files.items():
            packed.writestr(name, data)
    return archive.getvalue()


def png():
    file = io.BytesIO()
    Image.new("RGB", (4, 4), "red").save(file, "PNG")
    return file.getvalue()


@pytest.mark.parametrize(
    ("source", "expected", "problem"),
    [
        ("Who?{~A =B#Yes}", "single: A; x B", ""),
        ("Is a=b: so?{\n=x = 5\n\n~x == 6\n}", "single: x x = 5; x == 6", ""),
        (r"Which?{=a \= b ~\{c\}}", "single: x a = b; {c}", ""),
        (r"Is $$\frac{1}{2}$$ less?{=Yes ~No}", "single: x Yes; No", ""),
        ("Who?{~%50%A =B ~C}", "single: A; x B; C", "part of the points"),
        ("Who?{=A ~B ~A}", "single: x A; B; A", "the same text"),
        ("Who?{=A =B ~C}", "multiple: x A; x B; C", "tick all"),
        ("Who?{~%33.33333%A ~%33.33333%B ~%33.33333%C ~%-100%D}", "multiple: x A; x B; x C; D", ""),
        ("Who?{~%75%A ~%25%B ~C}", "multiple: x 0.75 A; x 0.25 B; 0 C", ""),
        ("Who?{~A ~All of the above =B}", "single: A; All of the above; x B", "keep their order"),
        ("Name?{=quorum =%50%ls | wc =%0%*}", "short: x quorum; 50% ls | wc", ""),
        ("Name?{=major*}", "short: x major", "wildcard"),
        ("Pi?{#3,14:0,01}", "numeric: x 3.14", ""),
        ("When?{#=1822:0 =%50%1822:2 ~#No}", "numeric: x 1822; 50% 1820..1824", "any other"),
        ("Match.{=A -> 1 =B -> 1 = -> 2}", "matching: A 1; B 1; 2", ""),
        ("Discuss.{}", "essay: ", ""),
        ("Who?{~A ~B}", "None: ", "one right choice"),
        ("How many?{#1,500}", "numeric: x 1500", "Check its key"),
        ("A {=b} and {=c}.", "None: ", "2 gaps"),
        ("Who?{=A ~B", "None: ", "no closing brace"),
        (f"{'word ' * 5000}{{T}}", "None: ", "more than 20,000"),
    ],
    ids=lambda value: value[:20],
)
def test_gift(source, expected, problem):
    [question] = read(source)
    assert brief(question) == expected
    assert [problem in one for one in question["problems"]] == [True] * bool(problem)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_a_gift_file_as_people_type_it(encoding):
    source = (
        "// My bank\r\n$CATEGORY: $course$/top/Week 1//2\r\n::One::\r\n\r\nA café has a < b."
        "{false#No#Yes####Why}\r\n::Two::Raft {=elects ~buys} a leader.\r\n\r\nJust words.\r\n\r\n"
        "First?{T}\r\nSecond? {F}."
    )
    first, second, third, *rest = read(source.encode(encoding))
    assert (first["prompt"], first["category"]) == ("A café has a < b.", "Week 1/2")
    told = {"points": "1", "why": "Why", "answer": "false", "if-true": "No", "if-false": "Yes"}
    assert first["options"] == told
    assert (second["prompt"], second["line"]) == ("Raft _____ a leader.", 6)
    assert (third["type"], third["prompt"]) == (None, "Just words.")
    assert [one["prompt"] for one in rest] == ["First?", "Second?"]


MOODLE = """
<?xml version="1.0" encoding="windows-1251"?>
<quiz><question type="category"><category><text>$course$/top/Raft</text></category></question>
<question type="multichoice"><questiontext format="html"><text><![CDATA[<p>Кто leads at
\\(t_1 &lt; 2\\)?<img src="@@PLUGINFILE@@/a%20b.png" alt="Nodes"><script>x</script></p>]]></text>
<file name="a b.png" encoding="base64">AAAA</file></questiontext>
<defaultgrade>2.5000000</defaultgrade>
<single>true</single><correctfeedback><text>Your answer is correct.</text></correctfeedback>
<incorrectfeedback><text>Count&nbsp;again.</text></incorrectfeedback>
<answer fraction="100" format="html"><text><b>n1</b></text></answer>
<answer fraction="0"><text>List&lt;n2&gt;</text></answer></question>
<question type="numerical"><questiontext><text>How long?</text></questiontext>
<answer fraction="100"><text>150</text><tolerance>5</tolerance></answer>
<units><unit><multiplier>1</multiplier><unit_name>ms</unit_name></unit></units></question>
<question type="ddmarker"><questiontext><text>Drag it.</text></questiontext></question></quiz>
"""


@pytest.mark.quick
def test_moodle_xml():
    bank = reading.read(MOODLE.encode("cp1251"), lambda data, name: f"{len(data)}.png")
    choice, number, other = map(reading.summary, bank.entries)
    assert bank.entries[0].written.prompt == "Кто leads at $t_1 < 2$?![Nodes](media:3.png)"
    assert choice["answers"] == [
        {"mark": "x", "text": "**n1**", "feedback": ""},
        {"mark": "", "text": r"List\<n2>", "feedback": "Count again."},
    ]
    assert (choice["options"], choice["category"]) == ({"points": "2.5"}, "Raft")
    assert choice["problems"] == ["Its embedded script element was left out."]
    assert number["options"] == {"points": "1", "unit": "ms", "atol": "5"}
    assert (other["type"], other["prompt"], other["line"]) == (None, "Drag it.", 15)
    assert "'ddmarker'" in other["problems"][0]


def canvas(*items):
    return (
        '<questestinterop xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2">'
        f'<assessment ident="g1" title="Week 1"><section>{"".join(items)}</section></assessment>'
        "</questestinterop>"
    )


def item(kind, prompt, labels=(), tests=""):
    choices = "".join(
        f'<response_label ident="{one}"><mattext>{one}</mattext></response_label>' for one in labels
    )
    return (
        "<item><itemmetadata><qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>"
        f"{kind}_question</fieldentry></qtimetadatafield></itemmetadata><presentation><material>"
        f'<mattext texttype="text/html"><![CDATA[{prompt}]]></mattext></material><response_lid>'
        f"<material><mattext>gap</mattext></material><render_choice>{choices}</render_choice>"
        '</response_lid></presentation><resprocessing><decvar maxvalue="100"/><respcondition>'
        f"<conditionvar>{tests}</conditionvar><setvar>100</setvar></respcondition></resprocessing></item>"
    )


def test_a_course_of_canvas():
    picture = '<img src="$IMS-CC-FILEBASE$/Uploaded%20Media/a.png?canvas_download=1" alt="A">'
    ticked = "<and><varequal>A</varequal><not><varequal>B</varequal></not></and>"
    first = item("multiple_answers", f"Which? {picture}", "AB", ticked)
    whole = canvas(
        first,
        item("numerical", "How many?", tests="<vargte>2.0</vargte><varlte>4.0</varlte>"),
        item("fill_in_multiple_blanks", "A [gap] decides.", ["quorum", "majority"]),
        item("essay", 'Why? <img src="https://canvas.example/files/1">'),
        item("calculated", "What is [x]?"),
    )
    files = {
        "g1/assessment_qti.xml": canvas(first),
        "non_cc_assessments/g1.xml.qti": whole,
        "web_resources/Uploaded Media/a.png": b"four",
        "__MACOSX/g1/._assessment_qti.xml": b"\0\5",
    }
    found = read(zipped(files))
    assert [brief(one) for one in found] == [
        "multiple: x A; B",
        "numeric: x 2..4",
        "short: x quorum; x majority",
        "essay: ",
        "None: ",
    ]
    assert found[2]["prompt"] == "A _____ decides."
    assert [len(one["problems"]) for one in found] == [0, 0, 0, 1, 1]
    assert "on another site" in found[3]["problems"][0]


@pytest.mark.quick
@pytest.mark.parametrize(
    ("make", "said"),
    [
        (lambda: '<!DOCTYPE quiz [<!ENTITY a "aa"><!ENTITY b "&a;&a;">]><quiz>&b;</quiz>', "entit"),
        (lambda: "<quiz>" + "<a>" * 200, "100 levels"),
        (lambda: "<quiz>\n<question></quiz>", "damaged in line 2"),
        (lambda: "<?tool x?><quiz>{T}", "damaged in line 1"),
        (lambda: "<assessmentItem/>", "QTI 2"),
        (lambda: zipped({"a.xml": bytes(61 * 2**20)}), "more than 60 MB"),
        (lambda: zipped({"a.xml": "<quiz/>"}, zipfile.ZIP_BZIP2), "compression"),
        (lambda: zipped({"a.xml": "<quiz/>"})[:40], "damaged"),
        (lambda: bytes(20 * 2**20 + 1), "more than 20 MB"),
        (lambda: "A{T}\n\n" * 2001, "more than 2,000 questions"),
        (lambda: f"[markdown]{'a' * 19_000}{{T}}\n\n" * 220, "characters of text"),
        (lambda: "A{T}" + "\n" * 100_001, "100,000 lines"),
        (lambda: "Just some words.", "no questions"),
        (lambda: b"", "no questions"),
        (png, "not text"),
    ],
)
def test_a_hostile_or_foreign_file_is_refused_with_its_reason(make, said):
    with pytest.raises(Refused, match=said):
        read(make())


def rendered(question):
    items = [(one.html, one.right, one.feedback_html) for one in question.items]
    return question.type, question.prompt_html, question.why_html, items


@pytest.mark.parametrize("format", writing.WRITERS)
def test_what_is_exported_comes_back_or_says_what_changed(format, db, lesson_source):
    picture = store.picture(png())
    tricky = VOTES.replace("How many", "With $n = 2^{3}$, `a{b}: ~c # d \\n` & *more*: how many")
    shown = TRUTH.replace("q-truth", "q-shown").replace("agree.", f"agree. ![A](media:{picture})")
    others = (quiz_source.WHICH, quiz_source.LONG, quiz_source.WORD, PAIRS, ORDER, ESSAY, UPLOAD)
    [quiz] = parse(lesson_source(extra=quiz_of(tricky, TRUTH, shown, *others, CAUSE))).quizzes
    made = writing.write(quiz, format)
    assert [one.question.uid for one in made.questions if one.is_left_out] == ["q-cause"]
    entries = reading.read(
        made.data, lambda data, name: picture * (data == store.read(picture))
    ).entries
    assert [one.problems for one in entries if one.is_refused] == []
    chosen = [composing.Chosen(question=one.written) for one in entries]
    text, _ = composing.quizzes(chosen, exam=False, uids=iter("abcdefghij"), names=iter("z"))
    back = parse(lesson_source(extra=f"\n{text}\n")).questions
    for out, question in zip(made.questions[:-1], back, strict=True):
        same = (*rendered(question), question.points) == (
            *rendered(out.question),
            out.question.points,
        )
        assert same or out.problems, (out.question.uid, rendered(question))
    unchanged = {out.question.uid for out in made.questions if not out.problems}
    assert unchanged >= {"q-votes", "q-truth", "q-word"}
    assert format == "gift" or unchanged >= {"q-shown", "q-which", "q-pairs"}


def test_a_pool_goes_through_canvas_and_into_a_lesson(lesson, lesson_source, as_user, instructor):
    def ask(what, **fields):
        address = f"/lessons/questions/bank/{what}/"
        return as_user(instructor).post(address, {"number": "9.1", **fields}).json()

    source = lesson_source(extra=quiz_of(PAIRS, pooled(VOTES), pooled(quiz_source.WORD), pick=1))
    data = base64.b64decode(ask("export", source=source, quiz="check-9-1", format="qti")["base64"])
    listed = ask("upload", file=SimpleUploadedFile("quiz.zip", data))["questions"]
    chosen = [one["chosen"] for one in listed]
    text = ask("compose", chosen=json.dumps(chosen), exam="true", source=source)["text"]
    assert checklist.check_lesson(lesson, f"{source}\n{text}\n").errors == ()
    quiz = parse(f"{source}\n{text}\n").quizzes[1]
    assert (quiz.exam, quiz.size, len(quiz.questions)) == (True, 2, 3)
    assert "2 quizzes" in ask("compose", chosen=json.dumps(chosen[:1] * 61))["remarks"][0]
    assert "Choose fewer" in ask("compose", chosen=json.dumps(chosen * 200))["text"]
    broken = source.replace("[x] {b}", "[ ] {b}")
    assert "Correct line" in ask("export", source=broken, quiz="check-9-1", format="gift")["text"]


def test_the_preview_names_the_questions_that_its_author_has(as_user, instructor, lesson_source):
    def read(user, **fields):
        file = SimpleUploadedFile("a.txt", "1. Who is Søren?\nAnswer: a node".encode("cp1252"))
        fields |= {"file": file, "layout": json.dumps({"encoding": "cp1252"})}
        return as_user(user).post("/lessons/questions/bank/upload/", fields).json()

    first = read(instructor)
    assert (first["guess"]["encoding"], first["questions"][0]["existing"]) == ("cp1252", "")
    sent = {"number": "9.1", "chosen": json.dumps([first["questions"][0]["chosen"]])}
    quiz = as_user(instructor).post("/lessons/questions/bank/compose/", sent).json()["text"]
    source = lesson_source(extra=quiz)
    assert read(instructor, source=source)["questions"][0]["existing"] == "this lesson"
    as_user(instructor).post(reverse("bank:import"), sent)
    assert read(instructor)["questions"][0]["existing"] == "your bank"
    colleague = type(instructor).objects.create_user("adam", is_staff=True)
    colleague.groups.set(instructor.groups.all())
    assert read(colleague)["questions"][0]["existing"] == ""


def test_the_command_prints_a_line_for_each_question_without_a_database(tmp_path):
    (tmp_path / "bank").write_text("Isn't it $$2^x$$?{T}\n\nJust words.")
    out = io.StringIO()
    call_command("questions", "read", tmp_path / "bank", "--json", stdout=out)
    printed = map(json.loads, out.getvalue().splitlines())
    assert [(one["type"], one["prompt"], len(one["problems"])) for one in printed] == [
        ("truefalse", r"Isn't it \(2^x\)?", 0),
        (None, "Just words.", 1),
    ]
    with pytest.raises(CommandError, match="cannot be read"):
        call_command("questions", "read", tmp_path / "none")


def test_moodle_xml_has_only_types_that_every_moodle_knows(lesson_source):
    [quiz] = parse(lesson_source(extra=quiz_of(ORDER))).quizzes
    made = writing.write(quiz, "moodle")
    _, question = ElementTree.fromstring(made.data)
    assert question.get("type") == "matching"
    pairs = [
        (one.findtext("text"), one.findtext("answer/text")) for one in question.iter("subquestion")
    ]
    assert pairs == [
        ("The leader appends.", "1"),
        ("A follower stores.", "2"),
        ("The leader commits.", "3"),
    ]
    assert "match each step with its position" in made.questions[0].problems[0]


def test_moodle_xml_shows_a_numbers_unit_in_the_prompt(lesson_source):
    [quiz] = parse(lesson_source(extra=quiz_of(quiz_source.LONG))).quizzes
    root = ElementTree.fromstring(writing.write(quiz, "moodle").data)
    assert "Answer in ms." in root.findtext("question/questiontext/text")


def write_bank(path, format):
    out, err = io.TextIOWrapper(io.BytesIO()), io.StringIO()
    call_command("questions", "write", path, "--format", format, stdout=out, stderr=err)
    return out.buffer.getvalue(), err.getvalue()


@pytest.mark.parametrize("format", writing.WRITERS)
def test_the_command_writes_all_quizzes_without_a_database(format, tmp_path, lesson_source):
    shown = TRUTH.replace("agree.", "agree. ![Here](media:here.png) ![Lost](media:lost.png)")
    second = quiz_of(shown, CAUSE).replace("check-9-1", "second")
    (tmp_path / "9.1.md").write_text(lesson_source(extra=quiz_of(VOTES, ORDER) + second))
    (tmp_path / "media").mkdir()
    (tmp_path / "media" / "here.png").write_bytes(png())
    data, said = write_bank(tmp_path / "9.1.md", format)
    _, _, truth = reading.read(data, lambda data, name: f"{len(data)}.png").entries
    assert "(Lost)" in truth.written.prompt
    assert ("(Here)" if format == "gift" else f"media:{len(png())}.png") in truth.written.prompt
    assert ("q-truth: The picture lost.png is missing" in said) == (format != "gift")
    assert "q-cause: Not exported" in said and "3 of 4 questions were exported" in said


def test_the_command_writes_nothing_from_a_broken_lesson(tmp_path, lesson_source):
    broken = lesson_source(extra=quiz_of(VOTES.replace("[x]", "[ ]")))
    for source, reason in ((broken, "Correct line"), (lesson_source(), "no quiz"), ("", "no quiz")):
        (tmp_path / "9.1.md").write_text(source)
        with pytest.raises(CommandError, match=reason):
            write_bank(tmp_path / "9.1.md", "moodle")
    with pytest.raises(CommandError, match="does not exist"):
        write_bank(tmp_path / "9.2.md", "moodle")


@pytest.mark.parametrize(("kind", "tag"), [("gapselect", "selectoption"), ("ddwtos", "dragbox")])
def test_a_missing_word_of_moodle_becomes_a_choice(kind, tag):
    words = "".join(
        f"<{tag}><text>{word}</text><group>{group}</group></{tag}>"
        for word, group in (("log", 1), ("leader", 1), ("red", 2))
    )
    questions = "".join(
        f'<question type="{kind}"><questiontext>{text}</questiontext>{words}</question>'
        for text in ("A [[2]] leads.", "A [[2]] has a [[1]].", "A [[4]].")
    )
    one, two, lost = read(f"<quiz>{questions}</quiz>")
    assert (one["prompt"], brief(one)) == ("A _____ leads.", "single: log; x leader")
    assert "2 gaps" in two["problems"][0] and "does not have" in lost["problems"][0]
