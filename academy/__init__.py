import os
import sys

if sys.platform == "win32":  # for the installed command; manage.py says the same
    sys.exit(
        "academy: To solve an exercise, download its starter from the site. "
        "Academy does not run on Windows itself; start it in WSL 2 or with Docker."
    )

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "academy.settings")
