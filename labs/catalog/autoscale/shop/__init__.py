"""Two experiments in a shop, on fleets so slow that the eye can follow each customer."""
