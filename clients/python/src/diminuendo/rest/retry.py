"""Reports of failed attempts."""

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True)
class Retry:
    """A failed attempt after which another one follows."""

    endpoint: str
    """Method and path of the endpoint, for example `GET /api/v1/sessions/{sessionId}`."""
    error: Exception
    retry_in: float
    """Delay before the next attempt, in seconds."""


type OnRetry = Callable[[Retry], object]
