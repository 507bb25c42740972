"""What classes tell the applications that stand on them."""

from django.dispatch import Signal

# `membership`: somebody has a student's enrolment from now on: they joined, came back, or were
# given the role of a student again. Sent inside the transaction that enrolled them, the class's row
# held.
enrolled = Signal()

# `membership`: a student has left, and the enrolment stays only for the gradebook. Sent in the same
# way.
dropped = Signal()

# `school_class` and `user_ids`: the section or the accommodation of these students has changed, and
# with it perhaps their deadlines. Sent in the same way, with their attempts held. `section_ids`
# are the sections that they have left or joined, or None if an accommodation has changed too.
rules_changed = Signal()

# `school_class` and `moves`, which are pairs of an enrolment and a section or None: these students
# are about to change their section. Sent in the same way.
sections_changing = Signal()

# `school_class`: somebody has begun to wait for a place in it. Sent in the same way.
place_requested = Signal()

# `school_class` is new, and no copy of another.
created = Signal()
