"""The SDK's own httpx clients."""

import asyncio
import functools
import os
import ssl
from collections.abc import AsyncGenerator

import httpx

USER_AGENT = "diminuendo-python/0.5.0"


class HttpClients:
    """One httpx client for each event loop, because a connection works only in the loop that has opened it."""

    def __init__(self, limits: httpx.Limits, tls: ssl.SSLContext | None = None) -> None:
        self._limits = limits
        self._tls = tls or default_tls()
        self._by_loop: dict[asyncio.AbstractEventLoop, tuple[httpx.AsyncClient, AsyncGenerator[None]]] = {}

    async def current(self) -> httpx.AsyncClient:
        """Returns the client of the running loop."""
        loop = asyncio.get_running_loop()
        if loop not in self._by_loop:
            for ended in [other for other in list(self._by_loop) if other.is_closed()]:
                self._by_loop.pop(ended, None)
            client = httpx.AsyncClient(limits=self._limits, verify=self._tls, headers={"user-agent": USER_AGENT})
            closer = _close_with_loop(client)
            self._by_loop[loop] = (client, closer)
            await anext(closer)
        return self._by_loop[loop][0]

    async def close(self) -> None:
        """Closes the client of the running loop."""
        await self.current()
        await self._by_loop[asyncio.get_running_loop()][1].aclose()


async def _close_with_loop(client: httpx.AsyncClient) -> AsyncGenerator[None]:
    """`asyncio.run` closes the generators that have started before it closes its loop."""
    try:
        yield
    finally:
        await client.aclose()


def default_tls() -> ssl.SSLContext:
    """Returns the certificates that all clients share, because loading them blocks the event loop for about 100 ms."""
    return _tls_context(os.environ.get("SSL_CERT_FILE"), os.environ.get("SSL_CERT_DIR"))


@functools.cache
def _tls_context(*_variables: str | None) -> ssl.SSLContext:
    """Loads the certificates once for each value of the variables that httpx reads."""
    return httpx.create_ssl_context()
