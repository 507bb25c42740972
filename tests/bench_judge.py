"""`python -m tests.bench_judge REVISION`: the CPU time of a student's verdict, beside a revision's.

For three briefs and the shop's last chapter, one design passes and another misses the new scenario.
The times are those of both whole verdicts, and that until the student sees the first missed
scenario, whose ratio is to the revision's whole failing verdict.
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


def measure():
    """With the judge of the working directory."""
    sys.path.insert(0, str(Path.cwd()))
    from labs.catalog.studio.brief import Brief
    from labs.catalog.studio.design import read, read_design
    from labs.studio import shop
    from labs.studio.judge import judge

    def time_verdict(design, brief, new):
        first = {"first": [new]} if "first" in inspect.signature(judge).parameters else {}
        began_s, misses_s = time.process_time(), []

        def watch(progress):
            if not all(day.met for day in progress.days):
                misses_s.append(time.process_time() - began_s)

        verdict = judge(read_design(design), brief, progress=watch, **first)
        whole_s = time.process_time() - began_s
        return verdict.met, round(whole_s, 2), round(min([whole_s, *misses_s]), 2)

    cases = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    trials = [
        (read(case["brief"], Brief), case["new"], case["design"], earlier["design"])
        for earlier, case in pairwise(cases)
    ]
    last = shop.list_chapters()[-1]
    designs = shop.read_solution(last.slug).design, shop.make_start(last)
    times = {}
    for brief, new, passing, failing in (*trials, (last, last.chapter.trouble, *designs)):
        passes, pass_s, _ = time_verdict(passing, brief, new)
        is_met, fail_s, first_miss_s = time_verdict(failing, brief, new)
        assert passes and not is_met
        times[brief.slug] = {"pass_s": pass_s, "fail_s": fail_s, "first_miss_s": first_miss_s}
    return times


def compare(revision):
    with tempfile.TemporaryDirectory() as earlier:
        archive = subprocess.check_output(["git", "archive", revision, "labs"], cwd=ROOT)
        subprocess.run(["tar", "-x"], input=archive, cwd=earlier, check=True)
        then, now = (
            json.loads(subprocess.check_output([sys.executable, __file__], cwd=checkout))
            for checkout in (earlier, ROOT)
        )
    return {
        slug: {
            revision: then[slug],
            "now": times,
            "pass_ratio": round(times["pass_s"] / then[slug]["pass_s"], 2),
            "first_miss_ratio": round(times["first_miss_s"] / then[slug]["fail_s"], 2),
        }
        for slug, times in now.items()
    }


if __name__ == "__main__":
    print(json.dumps(compare(sys.argv[1]) if sys.argv[1:] else measure(), indent=2))
