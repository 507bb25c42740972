"""What classes tell the applications that stand on them."""

from django.dispatch import Signal

# `membership`: somebody has a student's seat from now on: they joined, came back, or were given the
# role of a student again. Sent inside the transaction that seated them, the class's row held.
seated = Signal()

# `membership`: a student has left, and the seat stays only for the gradebook. Sent in the same way.
dropped = Signal()
