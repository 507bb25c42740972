"""When a class takes its homework and exams, by which rules, and who may see what of them."""
