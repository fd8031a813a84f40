"""Operations that take `Prefer: wait` respond with status 202 until their work has ended."""

import math
import re
from collections.abc import Callable, Mapping

from .._generated.gateway.types import RequestProgress

PREFER = "prefer"
MIN_WAIT = 1.0
"""Minimum time between two requests for the same work, in seconds."""
MAX_WAIT = 20
"""Longest wait of one request, in seconds. Proxies often end a silent request after 30 or 60."""
PROGRESS_WAIT = 2
"""The same for a caller who shows the progress."""

type OnProgress = Callable[[RequestProgress], object]


def is_progress(headers: Mapping[str, str]) -> bool:
    """Returns whether a response has the progress of a slow request."""
    return headers.get("content-type", "").startswith("application/vnd.diminuendo.progress+json")


def wait_preference(timeout: float, shows_progress: bool) -> str:
    """Returns the preference of a client with a time limit for requests."""
    return f"wait={math.ceil(min(timeout / 1.5, PROGRESS_WAIT if shows_progress else MAX_WAIT))}"


def preferred_wait(prefer: str) -> float:
    """Returns the time for which a preference lets the gateway delay its response, in seconds."""
    found = re.search(r'\bwait\s*=\s*"?(\d+)', prefer, re.IGNORECASE)
    return 0.0 if found is None else float(found[1])
