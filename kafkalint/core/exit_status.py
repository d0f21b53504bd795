"""The exit statuses of all commands. `engine/outcome.py` decides that of an audit."""

from enum import IntEnum


class ExitStatus(IntEnum):
    """What a command tells its caller. CI jobs rely on the numbers."""

    OK = 0
    FAILED = 1
    """A finding is at or above `--fail-on`, or the answer of the command is no."""
    USAGE = 2
    """The arguments, a client.properties, the configuration or a rule file is wrong."""
    INCOMPLETE = 3
    """There is nothing to check, a Kafka file is unreadable, or a cluster denied a request."""
    BUG = 70
    """kafkalint crashed, and the rest of the report does not fail (EX_SOFTWARE of sysexits.h)."""
    INTERRUPTED = 130
    """128 + SIGINT, as shells report it."""
    BROKEN_PIPE = 141
    """128 + SIGPIPE: the reader of the output has closed it."""
