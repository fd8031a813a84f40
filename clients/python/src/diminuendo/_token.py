"""Bearer tokens and their renewal."""

import asyncio
import base64
import binascii
import inspect
import json
import time
from collections.abc import Awaitable, Callable

type TokenSource = str | Callable[[], str | Awaitable[str]]
"""A bearer token, or a function that returns a fresh one."""

LEAD = 30.0
"""Time before a token's expiry at which the connection authenticates again, in seconds."""


class NoTokenError(TimeoutError):
    """The token function did not return in time."""

    def __init__(self) -> None:
        super().__init__("The token function did not return.")


async def token_of(source: TokenSource | None) -> str | None:
    """Returns a token from a source; None if there is no source, or it is an empty string."""
    if source is None or isinstance(source, str):
        return source or None
    token = source()
    return await token if inspect.isawaitable(token) else token


def bearer_of(token: str) -> str:
    """Returns the authorization header for a token. Raises ValueError, without revealing the token, if a header cannot contain it."""
    if not (token.isascii() and token.isprintable()):
        raise ValueError("The token contains characters that are not allowed in an HTTP header, for example a line break.")
    # httpx rejects a final space with an error that contains the token.
    return f"Bearer {token}".rstrip()


class TokenRenewal:
    """Keeps an open connection authenticated: gets a fresh token before the current one expires.

    Only tokens from a function are renewed.
    """

    def __init__(self, source: TokenSource | None, authenticate: Callable[[str], Awaitable[object]]) -> None:
        self._source = source
        self._authenticate = authenticate
        self._task: asyncio.Task[None] | None = None
        self._expires_at: float | None = None

    def authenticated(self, expires_in_ms: int | None) -> None:
        """Notes the lifetime that the gateway reports for a room token."""
        self._expires_at = None if expires_in_ms is None else time.time() + expires_in_ms / 1000

    def start(self, token: str | None) -> None:
        """Schedules the renewal of the token that the connection was authenticated with."""
        self.stop()
        if token is not None and callable(self._source):
            self._task = asyncio.ensure_future(self._renew(token))

    def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()
        self._task = None

    async def _renew(self, token: str) -> None:
        while True:
            expires_at = self._expires_at or expiry_of(token)
            if expires_at is None:
                return
            left = expires_at - time.time()
            # For a short-lived token or a wrong clock, renew after half of the remaining time.
            delay = max(left - LEAD, left / 2)
            if delay <= 0:
                return
            await asyncio.sleep(delay)
            try:
                # If the function hangs, it is called again.
                async with asyncio.timeout((left - delay) / 2):
                    fresh = await token_of(self._source)
                if fresh is None:
                    return
                await self._authenticate(fresh)
                token = fresh
            except Exception:
                # The renewal is retried until the token expires. Then the client reconnects.
                continue


def expiry_of(token: str) -> float | None:
    """Returns when a JSON Web Token expires, in seconds since 1970; None if it has no expiry or is not a JSON Web Token."""
    try:
        payload = token.split(".")[1]
        claims = json.loads(base64.urlsafe_b64decode(payload + "=" * (-len(payload) % 4)))
        expires_at = claims["exp"]
    except IndexError, KeyError, TypeError, ValueError, binascii.Error:
        return None
    return float(expires_at) if isinstance(expires_at, int | float) else None
