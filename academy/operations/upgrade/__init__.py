"""Upgrades a site's database, and explains the way back if that fails.

`attempt` makes the backup and runs the migrations, `record` remembers an unfinished upgrade across
restarts, and `report` turns a failure into commands that the operator can paste. `previous` is what
`rollback` needs to know.
"""
