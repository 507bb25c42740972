"""The requests with which an instructor changes marks."""

from urllib.parse import urljoin

from bs4 import BeautifulSoup

from tests.job_cases import work_off


class Desk:
    """Follows links and sends forms as they are on the page."""

    def __init__(self, client):
        self.client = client

    def show(self, reply):
        assert reply.status_code in (200, 422)
        self.url = reply.wsgi_request.get_full_path()
        self.page = BeautifulSoup(reply.text, "html.parser")
        self.text = " ".join(self.page.get_text().split())
        return self

    def open(self, url):
        return self.show(self.client.get(url, follow=True))

    def open_question(self, schedule, name):
        base = f"/classes/{schedule.school_class_id}/regrades"
        return self.open(f"{base}/questions/q-{name}/?assessment={schedule.pk}")

    def click(self, label, **typed):
        control = next(one for one in self.page.select("main a, main button") if label in one.text)
        if control.name == "a":
            return self.open(urljoin(self.url, control["href"]))
        form = control.find_parent("form")
        fields = {control.get("name", "button"): [control.get("value", "")]}
        for one in form.select("input:not([form])") + self.page.select(
            f"input[form={form.get('id')}]"
        ):
            if one.get("type") not in ("radio", "checkbox") or one.has_attr("checked"):
                fields.setdefault(one["name"], []).append(one.get("value", ""))
        send = getattr(self.client, form.get("method", "get"))
        return self.show(send(urljoin(self.url, form.get("action")), fields | typed, follow=True))

    def preview(self, schedule, name, mode):
        self.open_question(schedule, name).click("See what a regrade")
        return self.click("See the effect", mode=mode)

    def apply(self):
        self.click("Apply", reason="The answer is <b>Two</b>.")
        work_off("grading")
        return self.open(self.url)
