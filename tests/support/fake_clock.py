"""A replacement for a module's `time`, so that its waits do not depend on the machine's load."""


class FakeClock:
    """A clock that advances only in `sleep`, which returns at once."""

    def __init__(self) -> None:
        self._now = 0.0

    def monotonic(self) -> float:
        """Return the seconds slept so far."""
        return self._now

    def sleep(self, seconds: float) -> None:
        """Advance the clock."""
        self._now += seconds
