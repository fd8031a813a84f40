"""Limit on the droppable events that a client sends."""

from .._generated.gateway.limits import MESSAGE_WINDOW, TRIGGERS_PER_WINDOW

_MAX_UNACKNOWLEDGED = 8192
"""Size of the unacknowledged events from which further ones are dropped, in characters."""
_INTERVAL = 1.1 * MESSAGE_WINDOW / 1000 / TRIGGERS_PER_WINDOW
"""Spreads the gateway's limit evenly, so that a cursor does not freeze for the rest of a window. In seconds."""
_BURST = MESSAGE_WINDOW / 1000 / 20


class DropGate:
    """Decides which droppable events a client sends. They never wait, and only a few can be ahead of another call."""

    def __init__(self) -> None:
        self._next_at = float("-inf")
        self._unacknowledged = 0

    def admit(self, size: int, now: float) -> bool:
        """Returns whether an event may be sent. If so, call `release` when it is answered or has failed."""
        if now < self._next_at or self._unacknowledged >= _MAX_UNACKNOWLEDGED:
            return False
        self._next_at = max(self._next_at, now - _BURST) + _INTERVAL
        self._unacknowledged += size
        return True

    def release(self, size: int) -> None:
        self._unacknowledged -= size
