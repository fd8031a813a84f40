"""WebSockets that could not be opened."""

import httpx
from websockets.http11 import Response

from ._reconnect import Disconnect
from .rest.errors import UnexpectedAnswerError, error_of, is_passing


def failed_upgrade(problem: str, response: Response | None) -> Disconnect:
    """Returns why a WebSocket could not be opened, and when to try again. `response` is the one that rejected the upgrade, if any."""
    if response is None:
        return Disconnect(ConnectionError(f"The gateway cannot be reached: {problem}."), "soon")
    headers = [(name.encode(), value.encode(errors="replace")) for name, value in response.headers.raw_items()]
    error = error_of(httpx.Response(response.status_code, headers=headers), bytes(response.body or b""))
    if isinstance(error, UnexpectedAnswerError):
        return Disconnect(error, "soon", error.retry_after or 0.0, is_misdirected=not is_passing(error))
    return Disconnect(error, "soon" if error.retryable else "never", error.retry_after or 0.0)
