"""The state of a call of `turns.run`."""

import math
import time

import httpx

from ..errors import DiminuendoError, RequestTimeoutError
from .errors import NOT_PROCESSED, RestError, UnexpectedAnswerError, is_passing, is_unprocessed, was_sent

MAX_UNSENT = 4
"""Number of attempts without a connection after which an address counts as wrong."""


class WaitingCall:
    """Decides whether a call waits for a gateway that is unreachable."""

    def __init__(self, session_id: str | None, patience: float, has_contact: bool) -> None:
        self.session_id = session_id
        self.is_accepted = False
        self._patience = patience
        self._has_contact = has_contact
        """Whether the address is known to be that of a gateway. Until then it may be wrong, and must fail quickly."""
        self._was_sent = False
        self._unsent = 0
        self._until = math.inf

    def accepted(self, session_id: str | None) -> None:
        """Records a response with status 202."""
        self.session_id = session_id
        self.is_accepted = self._has_contact = True
        self._until = math.inf

    def failed(self, error: Exception) -> bool:
        """Records a failed attempt. Returns whether it ends the retries of its request."""
        self._until = min(self._until, time.monotonic() + self._patience)
        if isinstance(error, RestError):
            self._has_contact |= error.code in NOT_PROCESSED
        elif isinstance(error, httpx.RequestError) and was_sent(error):
            self._was_sent = True
        elif isinstance(error, httpx.RequestError):
            # A server that has taken the request and then stopped listening was killed.
            self._has_contact |= self._was_sent
            self._unsent += 1
        return self._has_contact or self._unsent >= MAX_UNSENT

    def outlasts(self, error: DiminuendoError, delay: float) -> bool:
        """Returns whether to repeat the request after an error and a delay in seconds."""
        self.failed(error)
        return self._has_contact and _is_temporary(error) and time.monotonic() + delay < self._until


def _is_temporary(error: DiminuendoError) -> bool:
    if isinstance(error, UnexpectedAnswerError):
        return is_passing(error)
    if not isinstance(error, RestError):
        return isinstance(error, RequestTimeoutError)
    # A gateway of a cluster holds its keys until it is known to be gone.
    return error.turn is None and (is_unprocessed(error) or (error.code == "CONFLICT" and error.retry_after is not None))
