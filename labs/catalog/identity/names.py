"""The nodes' names, and the settings that can be chosen. The defaults are the safe ones."""

from labs.engine.settings import OFF_ON, Setting

S = 1_000_000
ALICE, MALLORY, SHOP = "Alice", "Mallory", "shop"
DAN, PROVIDER, PAYROLL, MAIL, WIKI = "Dan", "provider", "payroll", "mail", "wiki"
APPLICATIONS = (PAYROLL, MAIL, WIKI)
CARLA, INTERN, FILES = "Carla", "intern", "files"
CLOUD, FUNCTION, THIEF = "cloud", "lambda", "thief"

METHOD = Setting(
    "method",
    "Login",
    "passkey",
    choices={"password": "Password", "totp": "Password + code", "passkey": "Passkey"},
    help="What the shop asks Alice for. The code is a time-based one-time password.",
    live=True,
)
SSO = Setting(
    "sso",
    "Single sign-on",
    "on",
    choices=OFF_ON,
    help="Without it, each application has its own accounts.",
    live=True,
)
SESSION = Setting(
    "session_s",
    "Session length",
    10,
    stops={4: "4 s", 10: "10 s", 60: "60 s"},
    unit="s",
    help="How long an application lets Dan in before he must log in again, from 4 to 60 s.",
    live=True,
)
AUDIENCE = Setting(
    "audience",
    "Check the audience",
    "on",
    choices=OFF_ON,
    help="An ID token must name this application.",
    live=True,
)
MODEL = Setting(
    "model",
    "Access control",
    "mac",
    choices={"dac": "Owners decide (DAC)", "mac": "Labels too (MAC)"},
    help="With MAC, the file server compares labels after it has checked the owner's list.",
    live=True,
)
ACTION = Setting(
    "allow_action",
    "Action",
    "put",
    choices={"all": "s3:*", "objects": "s3:*Object", "get": "s3:Get*", "put": "s3:PutObject"},
    help="What the first statement of the function's policy allows.",
    live=True,
)
RESOURCE = Setting(
    "allow_resource",
    "Resource",
    "invoices",
    choices={"any": "*", "bucket": "shop-invoices", "invoices": "shop-invoices/*"},
    help="Where the first statement of the function's policy applies.",
    live=True,
)
DENY = Setting(
    "deny",
    "Deny",
    "nothing",
    choices={"nothing": "Nothing", "backups": "Backups", "deleting": "Deleting"},
    help="Adds a statement with an explicit deny to the function's policy.",
    live=True,
)
SETTINGS = (METHOD, SSO, SESSION, AUDIENCE, MODEL, ACTION, RESOURCE, DENY)
