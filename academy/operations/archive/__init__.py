"""The whole site in one file: what `manage.py backup` writes and `manage.py restore` reads.

A zip archive: `manifest.json` (written last: without it the file is not whole), `secret_key`, and
each table as PostgreSQL's COPY text. It depends on no version of PostgreSQL and needs no program
beside Python; the tables' shape comes from the migrations it names. `own_files` and `own_settings`
add what a site keeps outside its database.

`pg_dump` would not do: it refuses newer servers, an older `pg_restore` refuses newer dumps, and
neither program is in the image. COPY text is the same in all versions, and restoring it executes
nothing. A zip has a checksum for each member and its directory at the end, so damage is found
before anything changes.

The secret key is in the file because a restored site would else end all sessions and break all
links that were handed out. The file is secret anyway: the sessions in it open accounts.
"""
