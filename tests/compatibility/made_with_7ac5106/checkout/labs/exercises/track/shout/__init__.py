from labs.exercises.track.shout.exercise import EXERCISE

__all__ = ["EXERCISE"]
