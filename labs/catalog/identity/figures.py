"""Second factors, single sign-on and its tokens, labels on files, and a role's policy."""

from labs.catalog.identity import names
from labs.engine.figures import Figure, button, buttons, click, option, readout
from labs.engine.subjects import Subject

FIGURES = (
    Figure(
        name="factors",
        title="Passwords, codes and passkeys",
        task="Mallory has Alice's leaked password, a copy of her last login and a phishing page. "
        "Which kind of login stops each?",
        picture="login-factors",
        alt="Credentials travel to the shop, which has a gate for each factor.",
        scenario="login",
        status="none",
        controls=(
            names.METHOD.control(),
            buttons("attack", "", option("Leaked password", "leak"), option("Phish", "phish")),
            button("copy", "Replay login", "copy_login"),
        ),
    ),
    Figure(
        name="sso",
        title="Single sign-on",
        task="Dan is leaving. Disable him at the identity provider, and see who still lets him in.",
        picture="single-sign-on",
        alt="Dan between an identity provider and three applications, above his sessions in time.",
        scenario="staff",
        status="none",
        controls=(
            button("leave", "Disable Dan", "disable"),
            names.SSO.control(restarts=True),
            click("server", "node", "Click a server to stop or start it.", "crash", "restart"),
        ),
        numbers=(
            readout("typed", "Passwords typed", source="field"),
            readout("open", "Apps open to him", source="field"),
            readout("stuck", "Apps with a broken login", source="field", most=0),
        ),
    ),
    Figure(
        name="audience",
        title="The audience of an ID token",
        task="Mallory has stolen Dan's token for payroll. Does Mail accept it as it is, or after "
        "she edits its audience?",
        picture="id-token",
        alt="An ID token meets the four checks of the mail application, one gate after another.",
        scenario="staff",
        status="none",
        parameters={"sso": "on"},
        controls=(
            buttons(
                "attack",
                "",
                option("Replay the token", "replay_token"),
                option("Edit and replay", "edit_token"),
            ),
            names.AUDIENCE.control(),
        ),
    ),
    Figure(
        name="labels",
        title="Discretionary and mandatory access control",
        task="Mallory is not allowed to open Carla's file, so she has sent Carla a game. Can that "
        "help her?",
        picture="file-labels",
        alt="The way from Carla's secret file to Mallory, with a gate between the two labels.",
        scenario="files",
        status="none",
        controls=(
            buttons(
                "carla",
                "Carla",
                option("Shares the file", "share"),
                option("Runs the game", "run_game"),
            ),
            names.MODEL.control(label="Rules"),
        ),
    ),
    Figure(
        name="role",
        title="Least privilege for a role",
        task="A function stores invoices with this role. Narrow the policy until it allows the "
        "function's calls and none of Mallory's.",
        picture="iam-policy",
        alt="Each call of the function and of Mallory has a gate, which the policy opens or shuts.",
        scenario="role",
        status="none",
        controls=(
            names.ACTION.control(
                label="1. Allow", options=("all", "objects", "put", "get"), kind="slider"
            ),
            names.RESOURCE.control(
                label="on resource", options=("any", "invoices", "bucket"), kind="slider"
            ),
            names.DENY.control(label="3. Deny"),
        ),
        numbers=(
            readout("stolen", "Mallory's calls allowed", source="field", most=0),
            readout("denied", "Function's calls denied", most=0),
        ),
    ),
)
SUBJECTS = (
    Subject(
        "factors",
        title="Attacks on a login",
        task="Attack Alice's account as Mallory. Which kind of login stops all three attacks?",
        controls=("attack", "copy", "method"),
    ),
)
