"""`python -m tests.bench_judge REVISION`: the CPU time of a student's verdict, beside a revision's.

For each brief, one design passes and another misses the brief's new scenario. The times are those
of both whole verdicts, and that until the student sees the first missed scenario. The two checkouts
take turns, and the quicker of two rounds counts.
"""

import inspect
import json
import subprocess
import sys
import tempfile
import time
from itertools import pairwise
from pathlib import Path

import yaml

ROOT = Path(__file__).parent.parent
ROUNDS = 2


def measure():
    """With the judge of the working directory."""
    sys.path.insert(0, str(Path.cwd()))
    from labs.catalog.studio.brief import Brief
    from labs.catalog.studio.design import read, read_design
    from labs.studio.judge import judge

    def time_verdict(design, brief, new):
        first = {"first": [new]} if "first" in inspect.signature(judge).parameters else {}
        began_s, misses_s = time.process_time(), []

        def watch(progress):
            if not all(day.met for day in progress.days):
                misses_s.append(time.process_time() - began_s)

        verdict = judge(read_design(design), brief, progress=watch, **first)
        whole_s = time.process_time() - began_s
        return verdict.met, whole_s, min([whole_s, *misses_s])

    cases = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    times = {}
    for earlier, case in pairwise(cases):
        brief = read(case["brief"], Brief)
        passes, pass_s, _ = time_verdict(case["design"], brief, case["new"])
        is_met, fail_s, first_miss_s = time_verdict(earlier["design"], brief, case["new"])
        assert passes and not is_met
        times[brief.slug] = {"pass_s": pass_s, "fail_s": fail_s, "first_miss_s": first_miss_s}
    return times


def compare(revision):
    with tempfile.TemporaryDirectory() as earlier:
        archive = subprocess.check_output(["git", "archive", revision, "labs"], cwd=ROOT)
        subprocess.run(["tar", "-x"], input=archive, cwd=earlier, check=True)
        rounds = [
            [
                json.loads(subprocess.check_output([sys.executable, __file__], cwd=checkout))
                for checkout in (earlier, ROOT)
            ]
            for _ in range(ROUNDS)
        ]
    figures = {}
    for slug, names in rounds[0][0].items():
        then, now = (
            {name: round(min(one[side][slug][name] for one in rounds), 2) for name in names}
            for side in (0, 1)
        )
        figures[slug] = {
            revision: then,
            "now": now,
            "pass_ratio": round(now["pass_s"] / then["pass_s"], 2),
            "first_miss_to_earlier_fail_ratio": round(now["first_miss_s"] / then["fail_s"], 2),
        }
    return figures


if __name__ == "__main__":
    print(json.dumps(compare(sys.argv[1]) if sys.argv[1:] else measure(), indent=2))
