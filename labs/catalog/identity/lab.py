"""Who is calling, and what may they do: logins, single sign-on, labels on files, and IAM."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.identity import files, iam, logins, names, sso
from labs.catalog.identity import messages as m
from labs.catalog.identity.actions import ACTIONS, STEPS
from labs.catalog.identity.challenges import CHALLENGES
from labs.catalog.identity.figures import FIGURES, SUBJECTS
from labs.catalog.identity.invariants import INVARIANTS
from labs.catalog.identity.measures import GIVENS, MEASURES
from labs.engine.appearance import rows_panel, style_messages, style_notes, style_roles
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Lab, Objective, Scenario, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.settings import Setting, SettingRow

TOPICS: dict[str, dict[str, type[Node]]] = {
    "roles": {names.CLOUD: iam.Cloud, names.FUNCTION: iam.Function, names.THIEF: iam.Caller},
    "logins": {
        names.ALICE: logins.Customer,
        names.MALLORY: logins.Phisher,
        names.SHOP: logins.Shop,
    },
    "staff": {
        names.PROVIDER: sso.Provider,
        names.DAN: sso.Employee,
        **dict.fromkeys(names.APPLICATIONS, sso.Application),
    },
    "files": {names.FILES: files.FileServer, names.CARLA: files.Owner, names.INTERN: files.Intern},
}
FAST, SLOW = LinkSpec(latency_us=200_000), LinkSpec(latency_us=400_000)
SETTINGS = (
    Setting("topic", "Topic", "everything", choices=("everything", *TOPICS)),
    Setting(
        "job",
        "The function's job",
        "upload",
        choices=tuple(iam.NEEDED),
        help="To resend, it downloads too.",
    ),
    *names.SETTINGS,
)
WEAK = {"method": "password", "sso": "off", "audience": "off", "model": "dac"}
WIDE = {"allow_action": "all", "allow_resource": "any"}
SCENARIOS = (
    Scenario(
        name="shop",
        title="The whole shop",
        parameters=WEAK,
        why="Logins, staff accounts and files are poorly protected, but nobody has used that yet.",
    ),
    Scenario(
        name="login",
        title="A password alone",
        parameters=WEAK | {"topic": "logins"},
        why="Alice logs in once, and Mallory waits for you.",
    ),
    Scenario(
        name="staff",
        title="Three applications with their own accounts",
        parameters=WEAK | {"topic": "staff"},
        why="Dan keeps visiting all three, and logs in again whenever a session ends.",
    ),
    Scenario(
        name="files",
        title="Files whose owners decide",
        parameters=WEAK | {"topic": "files"},
        why="Mallory's first try fails, because Carla has not shared the customer file.",
    ),
    Scenario(
        name="role",
        title="A role with wildcards",
        parameters=WIDE | {"topic": "roles"},
        objective=Objective(p99_ms=1000),
        why="The function works, and so does every call that Mallory makes with its credentials.",
    ),
)
MESSAGES = style_messages(
    (m.Hello, "client", "arrow", "a wish to log in as Alice"),
    (m.Prompt, "client", "ring", "a login page with the challenge {challenge}"),
    (m.Credentials, "vote", "square", "Alice's credentials"),
    (m.Verdict, "vote", "ring", "the result of the login"),
    (m.Visit, "client", "arrow", "a request for a page"),
    (m.Page, "client", "ring", "a page: {shows}"),
    (m.Authorise, "vote", "arrow", "a request for an ID token for {application}"),
    (m.Issued, "vote", "ring", "the provider's answer for {application}"),
    (m.Call, "append", "arrow", "{action} on {resource}"),
    (m.Answer, "append", "ring", "allowed: {allowed}"),
)
NOTES = style_notes(
    ("welcomed", "login", "Alice logged in at the shop"),
    ("breached", "breach", "Mallory got {what} through {how}"),
    ("foiled", "refusal", "Mallory got nothing through {how}, because {why}"),
    ("signed_in", "", "Dan logged in at {node} with his {credential}"),
    ("disabled", "account", "The provider disabled Dan's account"),
    ("locked_out", "refusal", "Dan is locked out of all three applications"),
    (
        "evaluated",
        "policy",
        "The policy denies {blocked} of the function's calls, and allows {stolen} of Mallory's",
    ),
    routine=("signed_in",),
)
ROLES = style_roles(
    ("user", "client", "circle", "user"),
    ("attacker", "candidate", "diamond", "attacker"),
    ("provider", "leader", "hexagon", "provider"),
    ("server", "follower", "square", "server"),
)
LABELS = {
    "attempt": "latest login",
    "phone": "code on the phone",
    "took_over": "way into Alice's account",
    "disabled_us": "time of disabling Dan",
    "token": "last ID token",
    "examined": "last replayed token",
    "typed": "number of passwords typed",
    "open": "number of open applications",
    "stuck": "number of applications with a broken login",
    "episode": "latest requests",
    "got": "last answer",
    "copied": "file with the addresses",
    "stolen": "number of Mallory's calls allowed",
}
NO_ROLE = "This scenario has no role."
PANELS = (
    FIGURE,
    SPACE_TIME,
    rows_panel("Settings", "settings", ["Setting", "Now"], empty="There are no settings."),
    rows_panel("Policy", "policy", ["Effect", "Action", "Resource"], empty=NO_ROLE),
    rows_panel("Calls", "decisions", ["Caller", "Action", "Resource", "Decision"], empty=NO_ROLE),
    EVENTS,
    CHECKS,
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    chosen = (
        nodes for name, nodes in TOPICS.items() if parameters["topic"] in (name, "everything")
    )
    return Setup(
        nodes={id: kind(parameters) for nodes in chosen for id, kind in nodes.items()},
        link=lambda a, b: FAST if {a, b} & {names.DAN, names.CLOUD} else SLOW,
    )


LAB = Lab(
    title="Logins and permissions",
    summary="Phish a one-time password, and fail against a passkey. Then lock a leaver out with "
    "single sign-on, stop a leak with labels, and narrow an IAM role.",
    lessons=("8.8",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    requirements=(
        require(
            "log_in leak copy_login phish",
            "Alice does not log in here.",
            topic=("logins", "everything"),
        ),
        require(
            "disable replay_token edit_token",
            "This scenario has no staff accounts.",
            topic=("staff", "everything"),
        ),
        require("share run_game", "This scenario has no files.", topic=("files", "everything")),
    ),
    steps=STEPS,
    invariants=INVARIANTS,
    transient=("least-privilege",),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "settings": list[SettingRow],
        "attempt": logins.Attempt,
        "phone": logins.Phone,
        "sessions": list[sso.Session],
        "token": m.IdToken,
        "examined": sso.Examined,
        "files": list[files.File],
        "episode": files.Episode,
        "got": files.Outcome,
        "policy": list[iam.Statement],
        "decisions": list[iam.Decision],
    },
    constants={"origins": logins.ORIGINS},
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=MESSAGES,
    notes=NOTES,
    labels=LABELS,
    outcomes=(
        {"note": "breached", "label": "Attacks that worked"},
        {"note": "foiled", "label": "Attacks that failed"},
        {"sum": "typed", "label": "Passwords that Dan typed"},
    ),
    topology={"role": "role", "roles": ROLES, "links": "used"},
    panels=PANELS,
    setup=setup,
)
