from labs.catalog.tradeoffs.lab import LAB

__all__ = ["LAB"]
