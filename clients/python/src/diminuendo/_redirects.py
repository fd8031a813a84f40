"""Rules for following redirects."""

from urllib.parse import urlsplit

import httpx

_PORTS = {"ws": 80, "wss": 443}


def repeats(request: httpx.Request, redirected: httpx.Request, base: str) -> bool:
    """Whether a redirect repeats a request to the gateway at `base`, with the same method, endpoint and query. The response to any other
    request would pass for the result of this one.
    """
    endpoint = request.url.path.removeprefix(httpx.URL(base).path.rstrip("/"))
    return redirected.method == request.method and redirected.url.path.endswith(endpoint) and redirected.url.query == request.url.query


def is_same_server(url: str, target: str) -> bool:
    """Whether the target of a WebSocket's redirect may receive its credentials: it has the same origin, or only adds TLS."""
    old, new = ((part.scheme, part.hostname, part.port or _PORTS.get(part.scheme)) for part in map(urlsplit, (url, target)))
    return old == new or (old, new) == (("ws", old[1], 80), ("wss", old[1], 443))
