"""Delays before reconnecting."""

from dataclasses import dataclass
from typing import Literal

from ._generated.gateway.close_codes import RECONNECT

type Reconnect = Literal["at-once", "soon", "later", "never"]
"""Time to reconnect; `soon` if the gateway did not specify one."""

SPREAD = 0.2
"""Maximum random extension of a delay requested by the gateway, as a fraction. It prevents clients from reconnecting all at once.
"""


@dataclass(frozen=True)
class Backoff:
    """Limits of the delay between attempts, in seconds."""

    min_delay: float = 0.25
    """Delay before the second attempt. It doubles with each further attempt (exponential backoff)."""
    max_delay: float = 30.0


@dataclass(frozen=True)
class Disconnect:
    """The reason why a connection ended, and when to reconnect."""

    error: Exception
    reconnect: Reconnect
    retry_after: float = 0.0
    """Minimum delay requested by the gateway, in seconds."""
    is_misdirected: bool = False
    """Whether another server has responded, and not just to report that the gateway is unreachable. The URL may be wrong."""


def reconnect_after(code: int) -> Reconnect:
    """Returns when to reconnect after a close code."""
    return RECONNECT.get(code, "soon")


def backoff(attempt: int, limits: Backoff, random: float) -> float:
    """Returns an exponential delay in seconds, reduced by up to half at random so that clients do not reconnect all at once. Pure."""
    # Avoid an overflow.
    due = limits.min_delay * 2 ** min(attempt, 64)
    return float(min(limits.max_delay, due) * (0.5 + random / 2))


def reconnect_delay(loss: Disconnect, attempt: int, limits: Backoff, random: float) -> float | None:
    """Returns the delay before the next attempt to connect, in seconds; None if the client must not reconnect. Pure.

    `attempt` is the number of consecutive connections lost before they were stable.
    """
    if loss.reconnect == "never":
        return None
    asked = loss.retry_after * (1 + SPREAD * random)
    return max(asked, _own_delay(loss.reconnect, attempt, limits, random))


def _own_delay(reconnect: Reconnect, attempt: int, limits: Backoff, random: float) -> float:
    if reconnect == "at-once":
        return 0.0 if attempt == 0 else backoff(attempt - 1, limits, random)
    if reconnect == "later":
        return limits.max_delay * (0.5 + random / 2)
    return backoff(attempt, limits, random)
