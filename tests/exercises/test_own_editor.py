"""`manage.py exercise` without a site. `submit` talks to a stand-in on the loopback interface."""

import gzip
import io
import json
import os
import shlex
import ssl
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from academy.operations.exercise.main import main
from academy.runtime.paths import ROOT
from labs.exercises import (
    case_run,
    judge,
    program_files,
    recording_file,
    registry,
    site_client,
    starters,
    stdin_programs,
)
from labs.sandbox.jail import Availability
from labs.sandbox.maelstrom.workloads import WORKLOADS

ECHO = registry.find("echo")
TOKEN = "academy_" + "t" * 32
MODULE = b"\0asm\1\0\0\0"
ACCEPTED = (200, {"path": "/there/", "text": "Saved.", "answers": 1})
TESTING = (200, {"path": "/there/", "text": "The site is testing it."})


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "config"))
    monkeypatch.setattr(site_client, "POLL_S", 0)
    monkeypatch.setattr(site_client, "RETRY_S", (0,))
    monkeypatch.setattr(sys, "stdin", io.StringIO(f"{TOKEN}\r\n"))
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")
    for name in ("ACADEMY_TOKEN", "ACADEMY_SITE"):
        monkeypatch.delenv(name, raising=False)
    Path("node.py").write_text(ECHO.starter.text)


@pytest.fixture
def site():
    """It answers with its `replies`, and keeps the requests in `heard`."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            server.heard.append((self.path, self.headers["Authorization"], body))
            status, answer = server.replies.pop(0)
            self.send_response(status)
            self.send_header("Location", "/elsewhere/")
            self.end_headers()
            self.wfile.write(json.dumps(answer).encode())

        do_GET = do_POST

        def log_message(self, *arguments):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.heard, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


def test_every_exercise_starts_in_each_of_its_languages(capsys):
    for slug in (*registry.exercises(), *registry.bugs()):
        exercise = registry.find(slug)
        for language in starters.languages(exercise):
            folder = Path(language, slug)
            assert main(["start", slug, str(folder), "--language", language]) == 0
            task = (folder / "README.md").read_text()
            assert exercise.brief.strip() in task and starters.LANGUAGES[language].build in task
            for name, text in starters.files(exercise, language).items():
                assert (folder / name).read_text() == text


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        ("start echo .", "already exists"),
        ("start echo node.py", "already exists"),
        ("start echo --language cobol", "not 'cobol'"),
        ("start ech", "Choose from echo,"),
        ("test echo missing.py", "No such file"),
        ("test echo node.py --repeat node.py", "not a run"),
        ("submit echo node.py", "--site"),
        ("submit echo node.py --site ftp://127.0.0.1", "--site needs"),
        ("submit echo node.py --site 127.0.0..1", "--site needs"),
    ],
)
def test_bad_input_has_a_status_of_its_own_and_writes_nothing(arguments, words, capsys):
    assert main(arguments.split()) == 2
    out, err = capsys.readouterr()
    assert words in err and out == "" and list(Path().iterdir()) == [Path("node.py")]


def test_a_failure_gives_one_report_in_any_process_and_needs_no_site():
    def run(hash_seed):
        program = [sys.executable, "-X", "importtime", "-m", "academy.operations"]
        settings = {"PYTHONHASHSEED": hash_seed, "PYTHONPATH": str(ROOT), "ACADEMY_LOCAL": "site"}
        done = subprocess.run(
            [*program, "exercise", "test", "echo", "node.py"],
            capture_output=True,
            text=True,
            env=os.environ | settings,
        )
        assert done.returncode == 1 and "run 1 of" in done.stderr and "run 1 of" not in done.stdout
        assert done.stderr.index("got no reply") < done.stderr.index("Shrinking")
        assert not {"django", "redis", "psycopg"} & set(done.stderr.split())
        return done.stdout, Path("echo-failure.run").read_bytes()

    first = run("1")
    assert first == run("2") and "1 node, 1 operation and 0 faults" in first[0]
    assert not Path("site").exists()


def test_the_printed_command_repeats_the_failure_until_the_node_is_repaired(capsys, monkeypatch):
    monkeypatch.setattr(judge, "TESTING_S_MAX", 0)  # a slow machine changes nothing
    file = Path("node.py").rename("my node.py")
    assert main(["test", "echo", str(file)]) == 1
    report = capsys.readouterr().out.splitlines()
    words = shlex.split(report[-1])
    repeat = words[words.index("exercise") + 1 :]
    assert main([*repeat, "--trace"]) == 1
    again = capsys.readouterr().out
    assert report[len(ECHO.tests) + 1] in again and "n1 printed: c1 sent Hello" in again
    assert main(["test", "counter", *repeat[2:]]) == 2
    file.write_text(ECHO.reference.text)
    assert main(repeat) == 0
    assert "only one run" in capsys.readouterr().out
    assert recording_file.decode(Path("echo-failure.run").read_bytes()).at_us > 0


def test_without_a_sandbox_there_is_no_verdict(monkeypatch, capsys):
    monkeypatch.setattr("labs.sandbox.jail.availability", lambda: Availability(None, "No Linux."))
    assert main(["test", "echo", "node.py"]) == 3
    assert "--to practice" in capsys.readouterr().err


def test_a_run_that_is_too_long_for_a_file_keeps_its_beginning(monkeypatch):
    case = next(test for test in ECHO.tests if test.long).case(1)
    chunks = list(case_run.chunks(ECHO, ECHO.reference, case))
    data, is_whole = recording_file.encode(ECHO, case, 0, chunks)
    assert is_whole and list(recording_file.decode(data).list_chunks()) == chunks
    monkeypatch.setattr(recording_file, "UNPACKED_BYTES_MAX", len(gzip.decompress(data)) - 1)
    with pytest.raises(recording_file.Malformed):
        recording_file.decode(data)
    shorter, is_whole = recording_file.encode(ECHO, case, 0, chunks)
    kept = list(recording_file.decode(shorter).list_chunks())
    assert not is_whole and kept == chunks[: len(kept)] != chunks


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-32", "cp1252"])
def test_a_file_is_read_as_it_was_typed(encoding, newline):
    text = "# The café’s node “echo” costs 5 €.\nx = 1\n"
    assert program_files.read("a.py", text.replace("\n", newline).encode(encoding)) == text


def test_a_file_may_declare_its_encoding():
    text = "# coding: koi8-r\n# узел\n"
    assert program_files.read("a.py", text.encode("koi8-r")) == text


@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({}, "Choose one"),
        ({"a.py": b"x", "b.py": b"y"}, "Choose one"),
        ({"a.wasm": MODULE, "b.wasm": MODULE}, "Choose one"),
        ({"a.py": b"\xef\xbb\xbf\r\n"}, "is empty"),
        ({"node.py": b"x", "b (1).py": b"y"}, "cannot import"),
        ({"node.py": b"x" * 50_000, "b.py": b"x" * 50_000}, "bytes together"),
        ({"a.py": b"x" * 100_001}, "the limit is 100,000"),
        ({"a.wasm": MODULE + bytes(program_files.FILE_BYTES_MAX)}, "too large"),
        ({"a.wasm": b"\x7fELF\0", "main.go": b"x"}, "GOOS=wasip1"),
        ({"node": b"\x7fELF\0"}, "neither source code"),
        ({"main.go": b"package main"}, "Build it first"),
        ({"a.wasm": MODULE, "a.go": b"x" * 50_000, "b.go": b"x" * 50_000}, "together"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_wrong_files_are_refused_with_the_reason(files, words):
    with pytest.raises(program_files.UnreadableFile, match=words):
        program_files.read_all(list(files.items()))


def test_a_token_is_asked_for_once_kept_private_and_forgotten_when_it_is_revoked(site, capsys):
    site.replies = [(422, {"text": "No."}), ACCEPTED, (401, {"text": "Revoked.\x1b[2J"})]
    assert main(["submit", "echo", "node.py", "--site", f"{site.url}/exercises/echo/"]) == 1
    assert site_client.locate_tokens().stat().st_mode & 0o777 == 0o600
    assert main(["submit", "echo", "node.py"]) == 0
    assert [path for path, *_ in site.heard] == ["/exercises/echo/hand-in/upload/"] * 2
    assert {header for _, header, _ in site.heard} == {f"Bearer {TOKEN}"}
    assert main(["submit", "echo", "node.py"]) == 1
    said = "".join(capsys.readouterr())
    assert "Revoked." in said and "\x1b" not in said
    assert TOKEN not in said + site_client.locate_tokens().read_text()


def test_a_module_goes_with_its_source_and_a_busy_site_is_asked_again(site, monkeypatch, capsys):
    monkeypatch.setenv("ACADEMY_TOKEN", TOKEN)
    for name in ("node.wasm", "main.go", "main_test.go"):
        Path(name).write_bytes(MODULE if name == "node.wasm" else b"package main")
    os.utime("node.wasm", (0, 0))
    site.replies = [(503, {}), ACCEPTED]
    assert main(["submit", "echo", "node.wasm", "--site", site.url]) == 0
    body = site.heard[-1][2]
    assert MODULE in body and b'"main.go"' in body and b"main_test" not in body
    assert len(site.heard) == 2
    assert "main.go has changed since" in capsys.readouterr().err
    assert not site_client.locate_tokens().exists()


@pytest.mark.parametrize(
    ("replies", "status"),
    [([(307, {})], 1), ([(200, {"path": "there"})], 1), ([(200, [])], 3), ([(503, {})] * 2, 3)],
)
def test_the_token_follows_no_redirect_and_only_a_receipt_is_a_success(site, replies, status):
    site.replies = list(replies)
    assert main(["submit", "echo", "node.py", "--site", site.url]) == status
    assert len(site.heard) == len(replies)


def write_files(files):
    for path, text in files.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text)


def test_a_solution_has_the_files_that_it_imports_and_errors_name_them(capsys):
    handler = 'node.on("echo")(lambda msg: msg.reply(echo=answer(msg)))'
    write_files(
        {
            "mine/node.py": f"from cluster import node\nfrom parts import answer\n{handler}",
            "mine/parts/__init__.py": "from .replies import (\n  answer,  # the only one\n)\n",
            "mine/parts/replies.py": "import cluster, empty\ndef answer(msg):\n  return msg.ecko\n",
            "mine/empty.py": "",
            "mine/unused.py": "(",
            "mine/cluster.py": "(",
        }
    )
    assert main(["test", "echo", "mine"]) == 1
    report = capsys.readouterr().out
    assert "Line 3 of parts/replies.py: AttributeError" in report
    assert 'File "parts/replies.py", line 3' in report and "Look at line 3 of parts/" in report
    write_files({"mine/parts/replies.py": "def answer(msg): return msg.echo"})
    assert main(["test", "echo", "mine", "--repeat", "mine/echo-failure.run"]) == 0
    write_files({"mine/parts/replies.py": "\ndef answer(:"})
    assert main(["test", "echo", "mine"]) == 1
    assert "Line 2 of parts/replies.py: SyntaxError" in capsys.readouterr().out


def test_an_import_follows_no_link_out_of_the_folder():
    write_files({"mine/node.py": "import linked", "private.py": "key = 1"})
    Path("mine/linked.py").symlink_to("../private.py")
    assert program_files.load(Path("mine/node.py")) == "import linked"


def test_a_program_that_reads_stdin_is_not_run_and_gets_its_command(capsys):
    source = "import sys\nopen('ran', 'w')\nfor line in sys.stdin: pass"
    write_files({"my node.py": source})
    assert main(["test", "counter", "my node.py"]) == 2
    _, command, warning = capsys.readouterr().err.splitlines()
    assert shlex.split(command)[2:7] == [
        "maelstrom",
        "--bin",
        "python3 'my node.py'",
        "-w",
        "pn-counter",
    ]
    assert "no sandbox, gives no exact replay and earns no mark" in warning
    assert "maelstrom --bin" in judge.judge(ECHO, source).mistake.text
    assert not Path("ran").exists()
    assert not stdin_programs.find_stdin_line(f"from cluster import node\n{source}")
    assert {options.split()[0] for options in stdin_programs.WORKLOADS.values()} <= set(WORKLOADS)


def test_the_script_of_a_starter_needs_no_package_and_tests_in_practice(site):
    main(["start", "echo"])
    site.replies = [
        (200, {"path": "/there/", "verdict": "/verdict/"}),
        (200, {"path": "/there/", "outcome": "violated", "text": "No reply."}),
    ]
    command = [sys.executable, "-I", "-S", "echo/exercise.py", "test", "--site", site.url]
    done = subprocess.run(command, input=TOKEN, capture_output=True, text=True)
    assert done.returncode == 1 and done.stdout.endswith("No reply.\n"), done.stderr
    assert b'name="to"\r\n\r\npractice\r\n' in site.heard[0][2]
    assert json.loads(Path("config/academy/tokens.json").read_text()) == {site.url: TOKEN}


@pytest.mark.parametrize(("outcome", "status"), [("holds", 0), ("violated", 1), ("unknown", 3)])
def test_outside_an_exam_submit_exits_like_test(site, outcome, status):
    main(["start", "echo"])
    receipt = (200, {"path": "/there/", "verdict": "/verdict/"})
    site.replies = [receipt, (200, {"path": "/there/", "outcome": outcome})] * 2 + [TESTING]
    assert site_client.main(["submit", "--site", site.url], Path("echo")) == status
    assert main(["submit", "echo", "node.py"]) == status
    assert site_client.main(["submit"], Path("echo")) == 3


def test_a_token_that_cannot_read_verdicts_leads_to_the_page(site, monkeypatch, capsys):
    main(["start", "echo"])
    opened, site.replies = [], [TESTING]
    monkeypatch.setattr("webbrowser.open", opened.append)
    assert site_client.main(["test", "--open", "--site", site.url], Path("echo")) == 3
    assert opened == [f"{site.url}/there/"] and "--new-token" in capsys.readouterr().err
    assert site_client.main(["test"], Path()) == 2


@pytest.mark.parametrize(
    ("reply", "status"), [((401, {"text": "Unknown."}), 1), ((400, {"detail": "Other site"}), 3)]
)
def test_a_wrong_token_or_site_leaves_the_stored_token_alone(site, reply, status):
    main(["start", "echo"])
    site_client.remember_token(site.url, f"{TOKEN}good")
    site.replies = [reply]
    assert site_client.main(["test", "--new-token"], Path("echo")) == status
    assert site_client.find_token(site.url, False) == f"{TOKEN}good"


@pytest.mark.parametrize("name", ["README.md", "exercise.py"])
def test_the_script_submits_no_stray_file(site, name):
    main(["start", "echo"])
    site.replies = [ACCEPTED]
    assert site_client.main(["submit", f"echo/{name}", "--site", site.url], Path("echo")) == 2
    assert not site.heard


@pytest.mark.parametrize("name", ["echo", "echo/main.go"])
def test_the_script_builds_go_if_its_folder_or_source_is_named(site, name, monkeypatch):
    main(["start", "echo", "--language", "go"])
    Path("echo/node.wasm").write_bytes(MODULE + b"stale")
    monkeypatch.setattr(site_client, "build_module", lambda path: path.write_bytes(MODULE + b"new"))
    site.replies = [ACCEPTED]
    assert site_client.main(["submit", name, "--site", site.url], Path("echo")) == 0
    assert MODULE + b"new" in site.heard[0][2]


def test_after_ctrl_v_in_a_classic_console_it_asks_again(monkeypatch, capsys):
    typed = ["\x16", f"\x16{TOKEN}"]
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr(site_client.getpass, "getpass", lambda prompt: typed.pop(0))
    assert site_client.find_token("http://127.0.0.1", True) == TOKEN
    assert capsys.readouterr().err.count("right click") == 1


@pytest.mark.parametrize("platform", ["darwin", "linux"])
def test_a_mac_without_root_certificates_is_told_where_they_are(monkeypatch, platform):
    monkeypatch.setattr(sys, "platform", platform)
    text = site_client.explain_tls_error("https://localhost", ssl.SSLCertVerificationError())
    assert ("Install Certificates.command" in text) == (platform == "darwin")
