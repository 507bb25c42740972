import json
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from labs.engine.errors import ParameterError
from labs.studio.incidents import files, judge


class Command(BaseCommand):
    help = "Lists the incidents, or checks by replay that a variant of each is a fair question."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("files", nargs="*", type=Path, help="instead of the library")
        parser.add_argument("--check", action="store_true", help="replay each incident")
        parser.add_argument("--seed", type=int, default=1, help="picks the variant")
        parser.add_argument("--json", action="store_true", help="print each line as JSON")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            own = {path.stem: files.load(path) for path in options["files"]}
            incidents = own or files.load_library()
            passed = [self.report(slug, one, options) for slug, one in incidents.items()]
        except ParameterError as error:
            raise CommandError(error) from None
        if not own and (faults := files.read_folders()[1]):
            raise CommandError("\n".join(faults))
        if not all(passed):
            raise CommandError(f"{passed.count(False)} of the incidents failed the check.")

    def report(self, slug: str, incident: files.Incident, options: dict[str, Any]) -> bool:
        seed = options["seed"]
        checks = judge.check(files.pick_variant(incident, seed)) if options["check"] else {}
        failed = [name for name in checks if not checks[name]]
        if options["json"]:
            verdict = {"ok": not failed} if checks else {}
            self.stdout.write(json.dumps({"incident": slug, "seed": seed} | verdict | checks))
        else:
            verdict_text = f"failed {', '.join(failed)}" if failed else "ok"
            self.stdout.write(f"{slug}: {verdict_text if checks else incident.title}")
        return not failed
