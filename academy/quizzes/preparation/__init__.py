"""Has workers simulate the runs of predictions, and deal papers before an exam opens."""
