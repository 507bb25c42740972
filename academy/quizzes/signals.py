"""What quizzes tell the applications that stand on them, and what they ask of workers.

Whoever sends one knows nobody who hears it. `apps` connects the receivers.
"""

from django.dispatch import Signal

# `attempts`: what they are worth may have changed. Sent inside the transaction that changed it,
# their rows held.
marked = Signal()

# `attempt`, which is locked and has an answer for a judge: its student can now see the result.
result_out = Signal()

# `attempts`: ids of attempts that are over and wait for their marks. Sent inside the transaction.
marks_wanted = Signal()

# `item` and `run`, ids: a student waits to hear whether the run meets the challenge.
verdict_wanted = Signal()

# `items`: {id of an item of a reopened attempt: id of the item that continues it}. What else the
# student keeps for a question moves along. An undo sends the reverse. Sent inside the transaction.
reopened = Signal()

# `attempt`: a worker has marked its answers and holds no lock, so slow work for the assessment's
# rules can be done now. A receiver may raise `judges.Pending`.
answers_marked = Signal()

# `attempts`, which are locked, and their `rows`: the marks are about to count, so the rules apply
# now. A receiver updates the rows, and returns the ids of the attempts that need a worker first.
settling = Signal()

# `schedule`: a receiver returns the students whose grade for it does not follow their marks, as a
# sentence that says why for each user's id.
overrides_wanted = Signal()

# `schedules`: all exams that somebody can begin within a day. Sent twice a minute.
exams_coming = Signal()

# `attempt` has just got its items for `schedule`, whose questions have these `types`.
paper_taken = Signal()

# `item` is the copy of a homework's result. `work` is the item or the night that it was made from.
work_copied = Signal()
