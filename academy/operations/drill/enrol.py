"""Makes the class under drill, beside a running site. Prints its number."""

import json
import sys

import django

if __name__ == "__main__":
    asked = json.load(sys.stdin)
    django.setup()

    from academy.operations.bench.enrolment import QUIZ, enrol
    from lessons.item_bank import variant_stock
    from lessons.item_bank.purposes import Purpose
    from lessons.models import Quiz

    # Otherwise the class would wait for these runs, and the failures would meet no answer.
    asked_uids = Quiz.objects.get(name=QUIZ).uids
    for version in variant_stock.select_simulated().filter(question__uid__in=asked_uids):
        variant_stock.make_ready(version, Purpose.MARKS)
    print(json.dumps(enrol(asked["students"])))
