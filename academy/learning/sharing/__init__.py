"""The page that a student shares: `showcases` gathers their work, and `views` shows it."""
