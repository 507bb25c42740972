"""Questions whose values differ for each student.

Such a question is a template: it declares `variables`, and its texts contain `formulas`. Drawing
the variables and substituting them gives a variant, which is an ordinary question of its type.
`survey` tries many variants before a template is published.
"""
