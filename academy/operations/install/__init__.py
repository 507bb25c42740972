"""`manage.py install` runs `up` as a service behind Caddy. Read `main.py` first.

`layout` says where everything goes, `contents` writes the text of each file, and `owned_files`
makes sure that no other file is overwritten. The services run either on a `server`, under systemd,
or as a `trial` in a scratch folder. `proxy_check` then asks the site as a browser would.
The code runs from one of the `releases`, and `rollback` returns to the one before.
"""
