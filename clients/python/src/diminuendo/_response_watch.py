"""Detection of connections that died without being closed."""

import asyncio
import math
import time
from typing import Protocol

SLOWEST_UPLINK = 128 * 1024
"""Minimum upload speed assumed when waiting for a response, in bytes per second."""
STANDSTILL = 1.0
"""Delay of a timer that indicates a suspended process, in seconds. Received data must be read before silence is judged."""
MAX_DOUBLINGS = 3


class SilenceLimits:
    """The time limits after which a silent connection is considered dead, in seconds. The grace period doubles with each
    consecutive dead connection, so that a large response on a slow network arrives eventually.
    """

    def __init__(self, probe_after: float, grace: float) -> None:
        self.probe_after = probe_after
        """Time that a call waits without receiving anything before the gateway is pinged. `math.inf` disables the ping."""
        self._grace = grace
        self._deaths = 0

    @property
    def grace(self) -> float:
        """Time in which the gateway must answer the ping."""
        return float(self._grace * 2 ** min(self._deaths, MAX_DOUBLINGS))

    def died(self) -> None:
        self._deaths += 1

    def answered(self) -> None:
        self._deaths = 0


class WatchedConnection(Protocol):
    """The connection as used by a ResponseWatch."""

    @property
    def last_data(self) -> float:
        """Time at which data was last received, by `time.monotonic`."""
        ...

    def is_awaited(self) -> bool:
        """Whether a sent call is waiting for its answer."""
        ...

    def ask(self) -> None:
        """Sends a ping."""
        ...

    def died(self, error: Exception) -> None:
        """Closes the connection because it is dead."""
        ...


class ResponseWatch:
    """Detects a connection that died without being closed: a call is waiting, nothing is received, and a ping is not answered. No
    timer runs while no call is waiting.
    """

    def __init__(self, connection: WatchedConnection, silence_limits: SilenceLimits) -> None:
        self._connection = connection
        self._silence_limits = silence_limits
        self._timer: asyncio.TimerHandle | None = None
        self._since = 0.0
        """Time at which the first of the waiting calls was sent."""
        self._asked_at: float | None = None
        self._due = 0.0
        """Deadline for the response to a ping."""
        self._sent = 0
        """Number of bytes sent since data was last received."""
        self._sent_since = 0.0

    def sent(self, size: int) -> None:
        """A call was sent."""
        now = time.monotonic()
        if self._connection.last_data > self._sent_since:
            self._sent = 0
            self._sent_since = now
        self._sent += size
        if self._timer is None and self._silence_limits.probe_after < math.inf:
            self._since = now
            self._wait(self._silence_limits.probe_after)

    def stop(self) -> None:
        if self._timer is not None:
            self._timer.cancel()

    def _wait(self, seconds: float) -> None:
        self._timer = asyncio.get_running_loop().call_later(seconds, self._look)

    def _look(self) -> None:
        self._timer = None
        now = time.monotonic()
        last_data = self._connection.last_data
        if self._asked_at is not None and last_data > self._asked_at:
            self._silence_limits.answered()
            self._asked_at = None
        if not self._connection.is_awaited():
            self._asked_at = None
            return
        silent = now - max(last_data, self._since)
        if self._asked_at is not None and now < self._due + STANDSTILL:
            self._silence_limits.died()
            self._connection.died(ConnectionError(f"Connection timed out: no data received for {silent:.0f} s."))
        elif self._asked_at is None and silent < self._silence_limits.probe_after:
            self._wait(self._silence_limits.probe_after - silent)
        else:
            self._connection.ask()
            self._asked_at = now
            time_to_answer = self._silence_limits.grace + self._sent / SLOWEST_UPLINK
            self._due = now + time_to_answer
            self._wait(time_to_answer)
