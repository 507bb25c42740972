"""Every page shows the brand, so each process keeps it for a few seconds to spare a query."""

import math
import time
from contextlib import suppress

from django.db import Error

from academy.models import Brand

KEPT_S = 5.0


class BrandMemory:
    def __init__(self) -> None:
        self.last = Brand()  # error pages show this, because they must not need the database
        self.loaded_s = -math.inf

    def get(self) -> Brand:
        return self.reload() if time.monotonic() - self.loaded_s > KEPT_S else self.last

    def reload(self) -> Brand:
        with suppress(Error):
            self.last = Brand.objects.first() or Brand()
        self.loaded_s = time.monotonic()
        return self.last


brand_memory = BrandMemory()


def get_site_name(_request: object = None) -> str:
    return brand_memory.get().name
