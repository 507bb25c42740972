"""Experiments that replay the same requests after each move, and score the defences."""
