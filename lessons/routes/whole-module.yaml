title: The whole module
summary: Every concept of the course, with all of its pages, quizzes, labs, exercises, incidents and design briefs.
other_lessons: all
