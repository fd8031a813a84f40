"""The SDK's own httpx clients."""

import functools
import os
import ssl

import httpx

USER_AGENT = "diminuendo-python/0.4.0"


def http_client(limits: httpx.Limits, tls: ssl.SSLContext | None = None) -> httpx.AsyncClient:
    """Returns a new client."""
    return httpx.AsyncClient(limits=limits, verify=tls or default_tls(), headers={"user-agent": USER_AGENT})


def default_tls() -> ssl.SSLContext:
    """Returns the certificates that all clients share, because loading them blocks the event loop for about 100 ms."""
    return _tls_context(os.environ.get("SSL_CERT_FILE"), os.environ.get("SSL_CERT_DIR"))


@functools.cache
def _tls_context(*_variables: str | None) -> ssl.SSLContext:
    """Loads the certificates once for each value of the variables that httpx reads."""
    return httpx.create_ssl_context()
