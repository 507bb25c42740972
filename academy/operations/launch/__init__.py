"""Starts the site on one machine. Read `up.py` first, which does these steps in order:

1. It reads the settings (`configuration/`), locks the data directory (`data_directory`) and binds
   the site's port (`ports`).
2. It starts PostgreSQL and Redis, or checks those that the environment names (`servers/`).
3. It runs `manage.py prepare`, which migrates the database and imports the course. If an upgrade
   fails there, it stops the servers and serves only a notice (`maintenance`).
4. It starts the web processes and workers (`site_programs`) and waits for them (`readiness`).
5. It restarts whatever dies, until Ctrl-C stops everything (`processes/`).

`django_command` gives any other command the same servers, `self_check` is `up --check`, and
`removal` is `manage.py remove`.

The launcher never loads Django's settings; its children get what they need in their environment.
An expected failure is a `LaunchError`, which says what went wrong and what to do about it.
"""
