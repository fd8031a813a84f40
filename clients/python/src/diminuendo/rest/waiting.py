"""Operations that take `Prefer: wait` respond with status 202 until their work has ended."""

import math
import re

PREFER = "prefer"
MIN_WAIT = 1.0
"""Minimum time between two requests for the same work, in seconds."""
MAX_WAIT = 20
"""Longest wait of one request, in seconds. Proxies often end a silent request after 30 or 60."""


def wait_preference(timeout: float) -> str:
    """Returns the preference of a client with a time limit for requests."""
    return f"wait={math.ceil(min(timeout / 1.5, MAX_WAIT))}"


def preferred_wait(prefer: str) -> float:
    """Returns the time for which a preference lets the gateway delay its response, in seconds."""
    found = re.search(r'\bwait\s*=\s*"?(\d+)', prefer, re.IGNORECASE)
    return 0.0 if found is None else float(found[1])
