"""Warnings for administrators.

Every web process runs the `checks` in its `watcher`, and keeps the outcome in one shared `state`.
The home page, the `mail` and /statusz all report that state. None of it needs a worker or writes to
the database, because those are among the things that fail.
"""
