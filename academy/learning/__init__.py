"""Each student's way through the course.

`choices` remembers which route a student follows, `completion` says which steps are done, and
`paths` what comes next. `results` collects what counts for mastery, and `reviews` schedules
questions for repetition. `progress` puts these on one page. Apart from the choice, all of it is
computed from what others store.
"""
