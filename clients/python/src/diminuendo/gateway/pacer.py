"""Client-side rate limit."""

from collections import deque

from .._generated.gateway.limits import MESSAGE_WINDOW, MESSAGES_PER_WINDOW

MARGIN = 1.0
"""Safety margin added to the gateway's rate-limit window, in seconds, because messages do not arrive at the pace at which they are
sent.
"""


class Pacer:
    """Keeps a connection below the gateway's rate limit, so that no message is rejected."""

    def __init__(self, most: int = MESSAGES_PER_WINDOW) -> None:
        """`most` is the maximum number of messages within the gateway's window."""
        self._most = most
        self._times: deque[float] = deque()
        """Times of the last messages, the oldest first."""

    def admit(self, now: float) -> float:
        """Requests permission to send a message. `now` is the time of a monotonic clock, in seconds.

        Returns 0 if the message may be sent now, in which case it is counted; otherwise the time to wait, in seconds.
        """
        if len(self._times) >= self._most:
            wait = self._times[0] + MESSAGE_WINDOW / 1000 + MARGIN - now
            if wait > 0:
                return wait
            self._times.popleft()
        self._times.append(now)
        return 0.0
