"""Follow me: one of the staff presents a page or a run, and the class sees the same."""
