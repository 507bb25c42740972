"""Staff actions for one student in an assessment. All pages share one class for each action."""
