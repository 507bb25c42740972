"""Two experiments in a shop, on servers so slow that the eye can follow each customer."""
