import os
import sys

if sys.platform == "win32":  # for the installed command; manage.py says the same
    sys.exit("academy: Academy does not run on Windows itself; start it in WSL 2 or with Docker.")

import labs  # noqa: F401  its old module names include those of the site

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "academy.settings")
