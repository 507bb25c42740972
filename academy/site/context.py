from django.http import HttpRequest
from django.utils.functional import SimpleLazyObject

from academy.brand.memory import brand_memory
from academy.runtime.paths import TYPED

THEMES = ("auto", "light", "dark")  # in the order the button goes through them


def read_theme(request: HttpRequest) -> str:
    chosen = request.COOKIES.get("theme", "auto")
    return chosen if chosen in THEMES else "auto"


def offer_brand(request: HttpRequest) -> dict[str, object]:
    return {"brand": SimpleLazyObject(brand_memory.get)}


def theme(request: HttpRequest) -> dict[str, str]:
    """The reader's choice, so that the page is drawn in it from the first byte; and how commands of
    the site are typed here.
    """
    chosen = read_theme(request)
    following = THEMES[(THEMES.index(chosen) + 1) % len(THEMES)]
    return {"theme": chosen, "next_theme": following, "command": TYPED}
