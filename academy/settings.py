"""Settings: this one file, driven by the environment. `python3 manage.py up` sets what it needs,
and adds the data directory's `settings.env`. `.env.example` names every variable.
"""

import json
import logging
import re
from collections import ChainMap
from pathlib import Path

import environ
from celery.schedules import crontab
from django.core.exceptions import ImproperlyConfigured
from django.templatetags.static import static
from django.urls import reverse_lazy
from django.utils.csp import CSP

from academy.runtime import mail_server, policy_names, redis_addresses, redis_keys, site_address
from academy.runtime.paths import ROOT, data_directory, shipped
from academy.site import logs
from academy.site.database.reconnection import POOL_OPTIONS
from lessons.own_folders import lesson_folders

BASE_DIR = ROOT
YEAR_S = 365 * 24 * 3600
env = environ.Env()
env.ENVIRON = ChainMap(site_address.derive_variables(env.ENVIRON), env.ENVIRON)


# What the site keeps on this machine: the servers' data, secrets, logs, backups, collected static
# files.
LOCAL_DIR = data_directory()


def local(name: str, default: str = "") -> str:
    """A setting from the environment, else from what a running `manage.py up` wrote down, else the
    default.
    """
    written = LOCAL_DIR / "env.json"
    if name not in env.ENVIRON and written.exists():
        return str(json.loads(written.read_text()).get(name, default))
    # as it is: env.str() takes a value that begins with $ for the name of another
    return str(env.ENVIRON.get(name, default))


def read_switch(name: str, *, default: bool) -> bool:
    """Unlike `env.bool`, this does not take a typing mistake for "off"."""
    value = local(name).strip().lower()
    if value not in ("", "1", "true", "yes", "on", "0", "false", "no", "off"):
        raise ImproperlyConfigured(f"{name} must be 1 or 0, and here it is {value}.")
    return value in ("1", "true", "yes", "on") if value else default


def read_number(name: str, *, default: int, most: int) -> int:
    value = local(name).strip() or str(default)
    if not value.isdecimal() or int(value) > most:
        raise ImproperlyConfigured(f"{name} must be from 0 to {most}, and here it is {value}.")
    return int(value)


DEBUG = env.bool("DEBUG", False)
ADDRESS = local("ADDRESS")  # of the site that `manage.py up` runs here now; "" elsewhere
SECRET_KEY = local("SECRET_KEY")
if not SECRET_KEY:
    raise ImproperlyConfigured(
        "SECRET_KEY is not set. `python3 manage.py up` makes one; elsewhere set it to 50 or more "
        "random characters."
    )
ALLOWED_HOSTS = env.list("ALLOWED_HOSTS", default=[]) or list(site_address.LOOPBACK_HOSTS)
CSRF_TRUSTED_ORIGINS = env.list("CSRF_TRUSTED_ORIGINS", default=[])
# Behind TLS set HTTPS=1: cookies are then sent over TLS only and browsers are told to stay there.
HTTPS = env.bool("HTTPS", False)
IS_PUBLISHED_LOCALLY = site_address.is_published_locally(env.ENVIRON)

INSTALLED_APPS = [
    "academy",
    "academy.accounts",
    "academy.audit",
    "academy.classes",
    "academy.jobs",
    "academy.quizzes",
    "academy.form_drafts",
    "academy.quiz_management",
    "academy.exercises",
    "academy.studio",
    "academy.oncall",
    "academy.gradebook",
    "academy.planning",
    "academy.grants",
    "academy.exams",
    "academy.insight",
    "academy.question_bank",
    "academy.learning",
    "academy.lectures",
    "academy.help_requests",
    "academy.backups",
    "academy.monitoring",
    "academy.lti",
    "academy.mail",
    "academy.calendars",
    "academy.class_progress",
    "academy.privacy",
    "academy.sample_class",
    "lessons",
    "labs",
    "unfold",
    "django.contrib.admin.apps.SimpleAdminConfig",  # its pages are found when the URLs are loaded
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.humanize",
    "django.contrib.messages",
    "django.contrib.postgres",
    "academy.web.static_files.StaticFiles",
    "allauth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "auditlog",
    "channels",
    "django_htmx",
    "django_structlog",
]

MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "academy.web.content_policy.ContentPolicy",
    "django_htmx.middleware.HtmxMiddleware",
    "academy.site.malformed_input.refuse_malformed",  # after all that its page is drawn with
    "academy.accounts.middleware.enforce_policy",
    "academy.exams.invigilation.holds.hold_writers",
    "academy.accounts.adoption.ask_first",
    "academy.accounts.last_seen.seen",
    "academy.audit.actor.actor",
    "lessons.access.shared_rows.share_rows",
    "allauth.account.middleware.AccountMiddleware",
    "django_structlog.middlewares.RequestMiddleware",
    "academy.quizzes.pages.lost_session.AskForLogin",
    "academy.quiz_management.confirmations.ask_before_ending_attempts",
    "academy.gradebook.grade_changes.ReviewPage",
    "academy.student_view.middleware.apply_student_view",  # last: the others see the real account
]

ROOT_URLCONF = "academy.urls"
ASGI_APPLICATION = "academy.asgi.application"
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [shipped("templates"), *(folder / "templates" for folder in lesson_folders())],
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
                "django.template.context_processors.csp",
                "academy.site.context.theme",
                "academy.site.context.offer_brand",
                "academy.accounts.context.connections",
                "lessons.pages.context.build_course_context",
            ],
        },
    }
]

# --- PostgreSQL: what must not be lost ---
DATABASES = {
    "default": env.db_url_config(
        local("DATABASE_URL", "postgresql://academy@127.0.0.1:5432/academy")
    )
}
DATABASES["default"]["CONN_MAX_AGE"] = 0
DATABASES["default"]["ENGINE"] = "academy.site.database"  # which checks pooled connections itself
DATABASES["default"]["OPTIONS"] = {
    # A connection that went silent is given up within half a minute, not after the two hours of
    # Linux.
    "connect_timeout": 5,
    "keepalives_idle": 10,
    "keepalives_interval": 5,
    "keepalives_count": 3,
    "tcp_user_timeout": 25_000,
    "prepare_threshold": 0,  # for labs.queries; the cursors of Django never prepare
    **DATABASES["default"].get("OPTIONS", {}),
    # A spare connection keeps megabytes of plans, so it soon closes.
    "pool": {"min_size": 1, "max_size": 16, "timeout": 10, "max_idle": 20} | POOL_OPTIONS,
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

# --- Redis: what can be computed again. The broker has a database of its own, unless REDIS_URL
# names one for all ---
REDIS_URL = local("REDIS_URL") or "redis://127.0.0.1:6379"
REDIS_BROKER_URL, REDIS_CHUNKS_URL = (
    redis_addresses.relax_checks(local(name) or redis_addresses.in_database(REDIS_URL, number))
    for number, name in enumerate(("REDIS_BROKER_URL", "REDIS_CHUNKS_URL"))
)
CACHES = {
    "default": {
        "BACKEND": "academy.site.cache.Cache",
        "LOCATION": [REDIS_CHUNKS_URL],
        "KEY_FUNCTION": redis_keys.make_cache_key,
        "KEY_PREFIX": redis_keys.CACHE_PREFIX,
        "VERSION": redis_keys.CACHE_VERSION,
        "OPTIONS": {
            "serializer": "academy.site.cache.Serializer",
            "socket_timeout": 2,
            "socket_connect_timeout": 2,
        },
    },
    # For `{% cache %}`, in each process. A key names all inputs, so a fragment is never outdated.
    "template_fragments": {
        "BACKEND": "django.core.cache.backends."
        + ("dummy.DummyCache" if DEBUG else "locmem.LocMemCache"),
        "LOCATION": "fragments",
        "OPTIONS": {"MAX_ENTRIES": 1000},
    },
}

CELERY_BROKER_URL = redis_addresses.for_celery(REDIS_BROKER_URL)
CELERY_BROKER_USE_SSL = redis_addresses.read_tls_options(REDIS_BROKER_URL)
CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP = True
# Redelivery after a dead worker takes about 100 s with the defaults.
CELERY_BROKER_TRANSPORT_OPTIONS = {
    "visibility_timeout": 60,
    "unacked_restore_interval": 10,
    "unacked_restore_throttle": 1,
    # a broker that hangs must not hold for ever whoever hands in; longer than a worker's BRPOP,
    # which takes 1 s
    "socket_timeout": 3,
    "max_retries": 0,  # or a request that sends a task sleeps for 2 s while the broker is down
}
CELERY_BROKER_CONNECTION_TIMEOUT = 2
CELERY_TASK_PUBLISH_RETRY = False
CELERY_TASK_SERIALIZER = "json"
CELERY_ACCEPT_CONTENT = ["json"]
CELERY_TASK_IGNORE_RESULT = True
CELERY_TASK_TIME_LIMIT = 30
CELERY_TASK_DEFAULT_QUEUE = "default"
SWEEPERS = ("jobs.tasks.sweep", "monitoring.tasks.sample", "quizzes.tasks.end_attempts")
# A job names its own queue: see academy/jobs.
CELERY_TASK_ROUTES = {
    **{f"academy.{name}": {"queue": "acts"} for name in SWEEPERS},  # short, and behind no lab
    "labs.tasks.simulate_on_processes": {"queue": "sandbox"},
    "labs.tasks.record_wall_clock": {"queue": "sandbox"},
    "labs.tasks.hold_real_cluster": {"queue": "real"},
    "labs.tasks.seek": {"queue": "live"},
    "academy.quizzes.tasks.verify": {"queue": "grading"},
}
# No entry has `expires`, which compares two hosts' clocks. The scheduler keeps the queues short.
CELERY_BEAT_SCHEDULE = {
    "expire-guests": {
        "task": "academy.accounts.tasks.expire_guests",
        "schedule": crontab(hour=3, minute=10),
    },
    "expire-form-drafts": {
        "task": "academy.form_drafts.tasks.expire_form_drafts",
        "schedule": crontab(hour=3, minute=25),
    },
    "expire-runs": {"task": "labs.tasks.expire_runs", "schedule": crontab(hour=3, minute=40)},
    "expire-posters": {"task": "labs.tasks.expire_posters", "schedule": crontab(hour=3, minute=45)},
    "expire-sessions": {
        "task": "academy.accounts.tasks.expire_sessions",
        "schedule": crontab(hour=3, minute=15),
    },
    "end-attempts": {
        "task": "academy.quizzes.tasks.end_attempts",
        "schedule": 5.0,
    },
    "hand-over-work": {
        "task": "academy.quizzes.tasks.hand_over_work",
        "schedule": 60,
    },
    "sweep-jobs": {
        "task": "academy.jobs.tasks.sweep",
        "schedule": 3.0,
    },
    "sample-metrics": {
        "task": "academy.monitoring.tasks.sample",
        "schedule": 10.0,
    },
    "order-papers": {
        "task": "academy.quizzes.preparation.tasks.order_papers",
        "schedule": 30,
    },
    "stock-bank": {
        "task": "academy.quizzes.preparation.tasks.stock_bank",
        "schedule": 600,  # an interval, so it leaves a new site's first minutes alone
    },
    "sweep-lms-grades": {
        "task": "academy.lti.tasks.sweep_grades",
        "schedule": crontab(minute="*/5"),
    },
    "remind-of-releases": {
        "task": "academy.mail.tasks.send_release_reminders",
        "schedule": crontab(minute="*/5"),
    },
    "sync-lms-rosters": {
        "task": "academy.lti.tasks.sync_rosters",
        "schedule": crontab(hour=4, minute=0),
    },
    "expire-polls": {"task": "academy.lectures.tasks.expire_polls", "schedule": 300},
    "expire-nonces": {
        "task": "academy.lti.tasks.expire_nonces",
        "schedule": crontab(hour=3, minute=20),
    },
    "expire-mail": {
        "task": "academy.mail.tasks.expire_messages",
        "schedule": crontab(hour=3, minute=30),
    },
    "expire-judgements": {
        "task": "academy.studio.tasks.expire_judgements",
        "schedule": crontab(hour=3, minute=50),
    },
}
CELERY_BEAT_SCHEDULER = "academy.jobs.beat:Scheduler"
CELERY_WORKER_AUTOSCALER = "academy.runtime.autoscaler:Autoscaler"
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
CELERY_WORKER_MAX_MEMORY_PER_CHILD = 400_000  # KiB
# On macOS each process of a worker imports the site anew. Celery would kill it after 4 s.
CELERY_WORKER_PROC_ALIVE_TIMEOUT = 90
CELERY_WORKER_HIJACK_ROOT_LOGGER = False
# players before a queue forms; 0: as many as the measured load allows (docs/internals/stream.md)
LIVE_SEATS = env.int("LIVE_SEATS", 0)
# `up` turns this on while it serves only this machine (docs/operating/real-systems.md)
REAL_LABS_FOR_GUESTS = env.bool("REAL_LABS_FOR_GUESTS", False)

# --- Nightly backups (docs/operating/backups.md) ---
BACKUP_KEEP = read_number("BACKUP_KEEP", default=7, most=10_000)
BACKUP_HOUR = read_number("BACKUP_HOUR", default=4, most=23)
if BACKUP_KEEP and read_switch("BACKUP_BY_WORKER", default=True):
    CELERY_BEAT_SCHEDULE["back-up"] = {
        "task": "academy.backups.tasks.back_up_if_due",
        "schedule": 60,
    }

# --- Monitoring (docs/operating/monitoring.md) ---
METRICS_TOKEN = local("METRICS_TOKEN")
OTEL_EXPORTER_OTLP_ENDPOINT = local("OTEL_EXPORTER_OTLP_ENDPOINT")
OTEL_EXPORTER_OTLP_HEADERS = local("OTEL_EXPORTER_OTLP_HEADERS")
if OTEL_EXPORTER_OTLP_ENDPOINT:
    if not OTEL_EXPORTER_OTLP_ENDPOINT.startswith(("http://", "https://")):
        raise ImproperlyConfigured("OTEL_EXPORTER_OTLP_ENDPOINT must be an http or https address.")
    CELERY_BEAT_SCHEDULE["export-traces"] = {
        "task": "academy.monitoring.tasks.export_traces",
        "schedule": 10.0,
    }

# --- Accounts ---
AUTH_USER_MODEL = "accounts.User"
AUTHENTICATION_BACKENDS = [
    "academy.accounts.backends.PasswordBackend",
    "django.contrib.auth.backends.ModelBackend",
    "allauth.account.auth_backends.AuthenticationBackend",
]
PASSWORD_HASHERS = [
    "academy.accounts.hashers.Argon2PasswordHasher",
    "django.contrib.auth.hashers.PBKDF2PasswordHasher",
]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": f"django.contrib.auth.password_validation.{name}"}
    for name in (
        "UserAttributeSimilarityValidator",
        "MinimumLengthValidator",
        "CommonPasswordValidator",
        "NumericPasswordValidator",
    )
]
LOGIN_URL = reverse_lazy("account_login")
LOGIN_REDIRECT_URL = "/"
ACCOUNT_LOGIN_METHODS = {"username"}
ACCOUNT_SIGNUP_FIELDS = ["username*", "email", "password1*", "password2*"]
ACCOUNT_EMAIL_VERIFICATION = "none"
# nobody logs in by address; refusing a taken one would only tell who is here
ACCOUNT_UNIQUE_EMAIL = False
ACCOUNT_ADAPTER = "academy.accounts.adapter.AccountAdapter"
ACCOUNT_FORMS = {
    name: f"academy.accounts.forms.{form}Form"
    for name, form in {
        "login": "Login",
        "signup": "Signup",
        "change_password": "ChangePassword",
        "set_password": "SetPassword",
    }.items()
}
ACCOUNT_SESSION_REMEMBER = True
ACCOUNT_USERNAME_MIN_LENGTH = 2
ACCOUNT_USERNAME_VALIDATORS = "academy.accounts.forms.NAME_VALIDATORS"
ACCOUNT_USERNAME_BLACKLIST = [
    "academy",
    "admin",
    "administrator",
    "guest",
    "instructor",
    "root",
    "staff",
    "system",
]
# A class of 300 sits behind one address, so the limits per address are a class's and the limits per
# account are a person's.
ACCOUNT_RATE_LIMITS = {
    "guest": "60/m/ip,600/h/ip",
    "signup": "60/m/ip,600/h/ip",
    "login": "2000/m/ip",
    "login_failed": "5/5m/key,100/m/ip,600/h/ip",  # wrong passwords only
    "first_login": "20/m/ip",
    "join_class": "10/m/user,60/h/user,600/m/ip",
    "class_link": "600/m/ip",
    "mail_reset": "20/m/ip,200/h/ip",
    "export_data": "3/m/user,20/h/user",
    "room_code": "5/m/user,30/h/user",  # wrong ones; never by address, which a room shares
    "upload_code": "20/m/user,120/h/user",
}
# how many proxies in front write X-Forwarded-For
ALLAUTH_TRUSTED_PROXY_COUNT = int(env.str("TRUSTED_PROXY_COUNT", "") or IS_PUBLISHED_LOCALLY)
AUDITLOG_LOGENTRY_MODEL = "audit.Entry"
# its own table would stay empty, and its foreign keys would be in everybody's way
MIGRATION_MODULES = {"auditlog": None}
AUDITLOG_USE_FK_STRING_REPRESENTATION = True
AUDITLOG_DISABLE_REMOTE_ADDR = True
AUDITLOG_USE_BASE_MANAGER = True  # the default manager of enrolments leaves out dropped students
PASSWORD_RESET_TIMEOUT = 3 * 24 * 3600
SESSION_ENGINE = "academy.accounts.sessions"
SESSION_COOKIE_AGE = 30 * 24 * 3600
CSRF_FAILURE_VIEW = "academy.site.views.csrf_failed"

# --- The login policy (docs/operating/accounts.md) ---
if _misspelt := next(filter(None, map(policy_names.explain_misspelling, env.ENVIRON)), ""):
    raise ImproperlyConfigured(_misspelt)
ALLOW_SIGNUP = read_switch("ALLOW_SIGNUP", default=True)
ALLOW_GUESTS = read_switch("ALLOW_GUESTS", default=True)
REQUIRE_SCHOOL_LOGIN = read_switch("REQUIRE_SCHOOL_LOGIN", default=False)
REQUIRE_STAFF_MFA = read_switch("REQUIRE_STAFF_MFA", default=False)
MFA_SUPPORTED_TYPES = ["totp", "recovery_codes"]
MFA_ALLOW_UNVERIFIED_EMAIL = True  # an address is never a login name, so it can block nobody
MFA_REAUTHENTICATION_REQUIRED = False  # accounts.recent_login asks instead
MFA_ADAPTER = "academy.accounts.second_factor.MFAAdapter"
MFA_TOTP_TOLERANCE = 1  # a phone's clock may be 30 seconds off
MFA_FORMS = {
    "authenticate": "academy.accounts.second_factor.CodeForm",
    "activate_totp": "academy.accounts.second_factor.SetUpForm",
}

# --- The school's systems (docs/operating/lti.md, single-sign-on.md and mail.md) ---
LTI_PRIVATE_HOSTS = local("LTI_PRIVATE_HOSTS").lower().replace(",", " ").split()

OIDC_ISSUER = local("OIDC_ISSUER").removesuffix("/.well-known/openid-configuration").rstrip("/")
OIDC_CLIENT_ID = local("OIDC_CLIENT_ID")
OIDC_CLIENT_SECRET = local("OIDC_CLIENT_SECRET")
OIDC_DOMAINS = local("OIDC_DOMAINS").lower().replace(",", " ").replace("@", " ").split()
OIDC_NAME = local("OIDC_NAME") or "your school account"
if OIDC_ISSUER and not (
    OIDC_CLIENT_ID and re.match(r"https://|http://(localhost|127\.0\.0\.1)(:|/|$)", OIDC_ISSUER)
):
    raise ImproperlyConfigured("OIDC_ISSUER must be an https address, and needs OIDC_CLIENT_ID.")
SOCIALACCOUNT_ADAPTER = "academy.accounts.sso.provider.SocialAccountAdapter"

SITE_URL = local("SITE_URL").rstrip("/")  # for links, which no request may choose
_mail_server = mail_server.parse(local("EMAIL_URL"))
MAIL_HOST = _mail_server.host  # empty: the site sends no mail
DEFAULT_FROM_EMAIL = mail_server.format_sender(local("EMAIL_FROM"))
_mail_backend = env.str("EMAIL_BACKEND", "django.core.mail.backends.dummy.EmailBackend")
MAILERS = {"default": _mail_server.mailer if MAIL_HOST else {"BACKEND": _mail_backend}}
if MAIL_HOST and not (DEFAULT_FROM_EMAIL and SITE_URL.startswith(("https://", "http://"))):
    raise ImproperlyConfigured(
        "EMAIL_URL needs EMAIL_FROM, such as academy@example.org, and SITE_URL, such as "
        "https://academy.example.org."
    )

# --- Pages ---
LANGUAGE_CODE = "en"
TIME_ZONE = "UTC"
USE_I18N = False
USE_TZ = True
FORMAT_MODULE_PATH = "academy.formats"
STATIC_URL = "static/"
STATICFILES_DIRS = [shipped("static")]
STATICFILES_FINDERS = [
    "django.contrib.staticfiles.finders.FileSystemFinder",
    "django.contrib.staticfiles.finders.AppDirectoriesFinder",
    "academy.web.static_files.PackageFinder",
    "academy.web.static_files.PictureFinder",
    "academy.web.fonts.FontFinder",
]
STATIC_ROOT = Path(env.str("STATIC_ROOT", str(LOCAL_DIR / "staticfiles")))
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "academy.web.static_files.StaticStorage"},
}
WHITENOISE_USE_FINDERS = DEBUG
if env.bool("ACADEMY_RELOAD", False):  # set by `up --reload`: static files come from their sources
    STORAGES["staticfiles"] = {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}
    WHITENOISE_USE_FINDERS = WHITENOISE_AUTOREFRESH = True
    WHITENOISE_MAX_AGE = 0
DATA_UPLOAD_MAX_MEMORY_SIZE = 2 * 1024 * 1024

# --- Safety ---
SECURE_CSP: dict[str, list[str]] = {
    "default-src": [CSP.SELF],
    "script-src": [CSP.SELF, CSP.NONCE],
    "style-src": [CSP.SELF],
    "img-src": [CSP.SELF, "data:"],
    "connect-src": [CSP.SELF],
    "object-src": [CSP.NONE],
    "base-uri": [CSP.SELF],
    "form-action": [CSP.SELF],
    "frame-ancestors": [CSP.NONE],
}
ADMIN_CSP: dict[str, list[str]] = SECURE_CSP | {
    # The skin uses Alpine.js, which compiles the expressions in its attributes.
    "script-src": [CSP.SELF, CSP.UNSAFE_EVAL],
    "style-src": [CSP.SELF, CSP.NONCE],
    # Alpine.js sets such attributes, and pasted documents carry their formatting in them.
    "style-src-attr": [CSP.UNSAFE_INLINE],
    "base-uri": [CSP.NONE],
}
X_FRAME_OPTIONS = "DENY"
SECURE_REFERRER_POLICY = "same-origin"
SESSION_COOKIE_HTTPONLY = True
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = SECURE_SSL_REDIRECT = HTTPS
SECURE_HSTS_SECONDS = env.int("HSTS_SECONDS", YEAR_S) if HTTPS else 0
# Opt-in, because they affect other hosts and are slow to undo (docs/operating/deployment.md).
SECURE_HSTS_INCLUDE_SUBDOMAINS = HTTPS and env.bool("HSTS_INCLUDE_SUBDOMAINS", False)
SECURE_HSTS_PRELOAD = HTTPS and env.bool("HSTS_PRELOAD", False)
if SECURE_HSTS_PRELOAD and not (SECURE_HSTS_INCLUDE_SUBDOMAINS and SECURE_HSTS_SECONDS >= YEAR_S):
    raise ImproperlyConfigured(
        f"HSTS_PRELOAD=1 needs HSTS_INCLUDE_SUBDOMAINS=1 and HSTS_SECONDS of at least {YEAR_S}, "
        "because the browsers' preload list accepts no other header."
    )
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https") if HTTPS else None
SILENCED_SYSTEM_CHECKS = [
    "mail.E001",  # a site may do without mail
    *(
        ["security.W005", "security.W021"]
        if HTTPS
        else ["security.W004", "security.W008", "security.W012", "security.W016"]
    ),
]

UNFOLD = {
    "SITE_TITLE": "academy.brand.memory.get_site_name",
    "SITE_HEADER": "academy.brand.memory.get_site_name",
    "SITE_URL": "/",
    "SITE_FAVICONS": [
        {"rel": "icon", "type": "image/svg+xml", "href": lambda request: static("icon.svg")}
    ],
    "BORDER_RADIUS": "6px",
    "STYLES": [
        lambda request: static("css/tokens.css"),
        lambda request: static("css/bar.css"),
        lambda request: static("css/admin.css"),
    ],
    "THEME": "academy.site.context.read_theme",
    "SCRIPTS": [lambda request: static("js/admin-theme.js")],
    "DASHBOARD_CALLBACK": "academy.site.dashboard.desk",
    "COLORS": {  # those of tokens.css
        "base": {
            "50": "#fbfaf6",
            "100": "#f3f1ea",
            "200": "#e4e0d5",
            "300": "#cfcabc",
            "400": "#949a9f",
            "500": "#666c73",
            "600": "#4c535b",
            "700": "#30363c",
            "800": "#24282c",
            "900": "#14171a",
            "950": "#101315",
        },
        "primary": {
            "50": "#f0f6fb",
            "100": "#e4eef7",
            "200": "#c3dbee",
            "300": "#9cc8ec",
            "400": "#7ab8ec",
            "500": "#2f80c2",
            "600": "#0a5a9c",
            "700": "#084a81",
            "800": "#073c69",
            "900": "#062f52",
            "950": "#041e36",
        },
    },
    "SIDEBAR": {"show_search": False, "navigation": "academy.site.navigation.build_sidebar"},
}

# The line at the end of a request says the same, with its status.
DJANGO_STRUCTLOG_REQUEST_STARTED_LOG_LEVEL = logging.DEBUG
DJANGO_STRUCTLOG_IP_LOGGING_ENABLED = False  # it believes any header: see `site.request_log`
LOGGING_CONFIG = "academy.site.logs.configure"
LOGGING = logs.logging_of(env.str("LOG_LEVEL", "INFO"))
DEFAULT_EXCEPTION_REPORTER_FILTER = "academy.site.debug.Masked"
