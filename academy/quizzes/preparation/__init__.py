"""Has workers simulate the runs of predictions: `demand` asks for them, and `tasks` does it."""
