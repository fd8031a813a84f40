"""The monotonic clock of this process, which the suite can stop and advance. The timers of asyncio follow it."""

import time

_real = time.monotonic


class Clock:
    def __init__(self) -> None:
        self._now: float | None = None
        """Time of the stopped clock, in seconds."""

    def stop(self) -> None:
        self._now = _real()
        time.monotonic = lambda: self._now or 0.0

    def advance(self, seconds: float) -> None:
        """Advances a stopped clock at once, as a suspension of the process does."""
        if self._now is not None:
            self._now += seconds

    def resume(self) -> None:
        if self._now is not None:
            offset = self._now - _real()
            time.monotonic = lambda: _real() + offset
