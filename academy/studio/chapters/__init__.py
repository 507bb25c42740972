"""The shop that a student grows through the course, with one chapter after each lesson.

A chapter is a brief of `labs.studio.shop`, so its designs, verdicts and passes are the studio's.
This package adds what joins the chapters: the design that each starts from, our own designs, the
student's decisions, and the pages.
"""
