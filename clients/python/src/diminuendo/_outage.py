"""Lasting failures of a connection or a stream."""

import logging
import time

_LOG = logging.getLogger("diminuendo")
WARN_AFTER = 5.0
"""Time after which a first request without a response causes a warning, in seconds."""


class FirstContact:
    """Reports a wrong address long before the time limit. Attempts continue, because the gateway may be starting."""

    def __init__(self, name: str, *, is_quiet: bool = False) -> None:
        self._name = name
        self.is_quiet = is_quiet
        """True once the gateway has responded, or the warning was logged."""

    def warn(self, reason: object) -> None:
        if not self.is_quiet:
            self.is_quiet = True
            _LOG.warning("%s has not responded yet, still trying. %s", self._name, reason)


class Outage:
    """The time for which a connection or a stream has failed without interruption."""

    def __init__(self, limit: float) -> None:
        """`limit` is the caller's time limit, in seconds."""
        self._limit = limit
        self._since: float | None = None
        self._has_warned = False

    def start(self) -> float:
        """Starts the outage, unless it has started. Returns when it did."""
        if self._since is None:
            self._since = time.monotonic()
        return self._since

    @property
    def left(self) -> float:
        """Time until the outage exceeds the limit, in seconds. Starts the outage."""
        return self.start() + self._limit - time.monotonic()

    def warn(self, error: Exception) -> None:
        """Logs a warning, once for each outage that exceeds the limit. For callers who do not listen to failed attempts."""
        if self.left <= 0 and not self._has_warned:
            self._has_warned = True
            _LOG.warning("No connection for %g s, still trying. %s", self._limit, error)

    def end(self) -> None:
        self._since = None
        self._has_warned = False
