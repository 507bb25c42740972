"""The text of each file that `install` writes."""

import shlex
from collections.abc import Mapping
from pathlib import Path

import msgspec

from academy.operations.install.layout import ACCOUNT, CHOICES, PROXY, SITE, Layout
from academy.operations.launch.environments import CHECKOUT
from academy.runtime.paths import INSTALLED
from academy.web.priorities import REPLY_S_MAX

SERVERS_STOP_S = 90  # for the workers and PostgreSQL, after the last answer
PROBE = "/static/css/tokens.css"  # a file, because it costs the site far less than any page
NO_ANSWER = "The site is not answering. Wait a minute, and then reload this page."
NO_PYTHON = "The site's Python is gone. " + (
    "Install Academy again." if INSTALLED else f"Run: sudo python3 {CHECKOUT}/manage.py install"
)


def render_files(layout: Layout) -> dict[Path, str]:
    return {
        layout.units / SITE: render_site_unit(layout),
        layout.units / PROXY: render_proxy_unit(layout),
        layout.caddyfile: render_caddyfile(layout),
        layout.command: render_command(layout),
        layout.root / CHOICES: f"{msgspec.json.encode(layout.choices).decode()}\n",
    }


def render_environment(variables: Mapping[str, str]) -> str:
    return "\n".join(f'Environment="{name}={value}"' for name, value in variables.items())


def render_site_unit(layout: Layout) -> str:
    return f"""\
[Unit]
Description=Academy
Wants=network-online.target {PROXY}
# At shutdown the order is reversed, so the proxy still delivers the last replies.
After=network-online.target {PROXY}
RequiresMountsFor={layout.choices.data} {layout.current}

[Service]
Type=notify
User={ACCOUNT}
{render_environment(layout.site_variables)}
# If an upgrade of the system has removed the site's Python, this logs what to do.
ExecStartPre={layout.command} --version
ExecStart={shlex.join(layout.site_command)}
Restart=always
RestartSec=10
# An upgrade backs up and migrates the database before the site is ready.
TimeoutStartSec=3h
# Only the launcher gets SIGTERM. It stops the database after the waiting answers are stored.
KillMode=mixed
TimeoutStopSec={REPLY_S_MAX + SERVERS_STOP_S}
# A jail that runs out of memory must not take the site with it.
OOMPolicy=continue
# With a share of its own, the site's nice workers yield only to the rest of the site.
CPUWeight=100
LimitNOFILE=65536
# The jail needs namespaces, mounts, seccomp and /proc/sys, so do not restrict those.
NoNewPrivileges=yes
ProtectSystem=full

[Install]
WantedBy=multi-user.target
"""


def render_proxy_unit(layout: Layout) -> str:
    credentials = "".join(
        f"LoadCredential={name}:{path}\n" for name, path in list_credentials(layout).items()
    )
    return f"""\
[Unit]
Description=Caddy in front of Academy
Wants=network-online.target
After=network-online.target

[Service]
Type=notify
User=caddy
StateDirectory={layout.proxy_state.name}
StateDirectoryMode=0700
{render_environment(layout.proxy_variables)}
{credentials}ExecStart={shlex.join(layout.proxy_command)}
Restart=always
RestartSec=5
TimeoutStopSec={REPLY_S_MAX}
LimitNOFILE=65536
AmbientCapabilities=CAP_NET_BIND_SERVICE
NoNewPrivileges=yes
ProtectSystem=full

[Install]
WantedBy=multi-user.target
"""


def list_credentials(layout: Layout) -> dict[str, str]:
    """systemd copies these files for Caddy, so the key can stay readable by root alone."""
    choices = layout.choices
    return {"certificate": choices.certificate, "key": choices.key} if choices.certificate else {}


def render_caddyfile(layout: Layout) -> str:
    options, directives = "", ""
    if layout.is_trial:
        options = "\tauto_https disable_redirects\n\tlocal_certs\n\tocsp_stapling off\n"
        directives = "\tbind 127.0.0.1\n"
    if list_credentials(layout):
        directives += "\ttls {$CREDENTIALS_DIRECTORY}/certificate {$CREDENTIALS_DIRECTORY}/key\n"
    return f"""\
{{
	admin off
	skip_install_trust
{options}	servers {{
		protocols h1 h2
	}}
	# Without requests, because one-time links and share links are secrets.
	log {{
		format filter {{
			wrap console
			fields {{
				request delete
			}}
		}}
	}}
}}

(site) {{
	to 127.0.0.1:{layout.choices.port}
	# Requests wait while the site restarts.
	lb_try_duration 30s
	transport http {{
		# uvicorn closes an idle connection after 5 s.
		keepalive 4s
	}}
}}

{layout.choices.url} {{
{directives}	@with_body not method GET HEAD
	route {{
		# Caddy loses a request's body when it retries (github.com/caddyserver/caddy/issues/7546).
		# So a probe does the waiting, and any reply to it lets the request go on.
		reverse_proxy @with_body {{
			import site
			method HEAD
			rewrite {PROBE}?
			handle_response {{
				vars probed true
			}}
		}}
		reverse_proxy {{
			import site
{render_balancer(layout.choices.balancer)}		}}
	}}
	handle_errors {{
		header Content-Type "text/plain; charset=utf-8"
		respond "{NO_ANSWER}"
	}}
}}
"""


def render_balancer(networks: str) -> str:
    if not networks:
        return ""
    return f"""\
			trusted_proxies {networks.replace(",", " ")}
			# The site reads the last address, so remove the balancer's, which Caddy has appended.
			header_up X-Forwarded-For "^(.+),[^,]*$" "$1"
"""


def render_command(layout: Layout) -> str:
    variables = (f"{name}={shlex.quote(value)}" for name, value in layout.variables.items())
    return f"""\
#!/bin/sh
# Runs a command of manage.py on the installed site.
export {" ".join(variables)}
[ -x {layout.manage[0]} ] || {{ echo {shlex.quote(NO_PYTHON)} >&2; exit 1; }}
exec {shlex.join(layout.manage)} "$@"
"""
