"""Forms that the staff have begun and not submitted, saved while they type."""
