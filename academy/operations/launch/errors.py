class LaunchError(Exception):
    """An expected failure. Its text tells the user what went wrong and what to do."""


class UpgradeFailed(LaunchError):
    """`prepare` has printed its report, and starting again would not help."""


class Stopped(BaseException):
    """The launcher got Ctrl-C, SIGTERM or SIGHUP. Only `Processes.pause` raises it."""
