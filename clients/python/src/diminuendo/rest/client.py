"""Client of the gateway's REST API."""

from collections.abc import AsyncIterator
from types import TracebackType
from typing import Self

import httpx

from .._generated.gateway.operations import GatewayOperations
from .._generated.gateway.types import AuditEntry, JournalEntry
from .._http import HttpClients
from .._reconnect import Backoff
from .._token import TokenSource
from .._url import http_url
from .requester import RestRequester
from .retry import OnRetry
from .waiting import OnProgress


class RestClient(GatewayOperations):
    """A client of the gateway's REST API, with a method for each operation.

    The client repeats requests where that is safe, until `request_timeout` has passed: reads, requests with an `Idempotency-Key`
    (added wherever the operation supports one), requests that could not be sent, and those that the gateway defers. All other requests
    whose response is lost fail with ConnectionLostError.

    A method raises ValueError if a parameter of its path is None, empty, `.` or `..`, and RestError for a redirect.
    """

    def __init__(
        self,
        url: str,
        *,
        token: TokenSource | None = None,
        request_timeout: float = 30.0,
        probe_after: float = 5.0,
        retry: Backoff | None = None,
        http: httpx.AsyncClient | None = None,
        on_retry: OnRetry | None = None,
        on_progress: OnProgress | None = None,
        patience: float | None = None,
    ) -> None:
        """All times are in seconds.

        - url: URL of the gateway, for example `https://gateway.example`.
        - token: Bearer token, if the gateway requires one. A function is called again before a token expires.
        - request_timeout: Time limit for a request including the token function and all attempts, and for the start of a stream.
        - probe_after: Time in which response data must arrive before a repeatable request is sent again on another connection. It
          doubles with each attempt; `math.inf` disables it. Silent event streams are then reopened as well, and so are those that
          receive nothing for that long after a change to their session.
        - retry: Delays between attempts.
        - http: The httpx client to use, for example with proxies or certificates. The caller closes it, and uses it in one event loop.
          With `follow_redirects`, it follows the redirects that keep the method, the endpoint and the query.
        - on_retry: Called before a request is repeated or a stream is opened again. Without it, the client logs lasting failures.
        - on_progress: Called about every two seconds while a slow request, such as a commit, has not ended.
        - patience: Time for which `turns.run` waits for a gateway that is unreachable. Four times `request_timeout` by default.

        Raises ValueError if `url` or `patience` is invalid.
        """
        base = http_url(url)
        # Each stream needs its own connection, so that a limit would make further streams and all requests wait.
        client = http or HttpClients(httpx.Limits(max_connections=None, max_keepalive_connections=20))
        self._own = client if isinstance(client, HttpClients) else None
        self._requester = RestRequester(
            client, base, token, request_timeout, retry or Backoff(), probe_after, on_retry, on_progress, patience
        )
        super().__init__(self._requester)

    async def follow_journal(
        self,
        *,
        after: int | JournalEntry | None = None,
        type: str | None = None,
        subject: str | None = None,
        actor: str | None = None,
    ) -> AsyncIterator[JournalEntry]:
        """Follows the journal of the tenant. Yields each entry exactly once and in order, including across reconnects, until the loop is
        left.

        - after: The last entry that you have, or only its `sequence`; 0 starts with the oldest entry. By default, only new entries
          follow. With the entry, the gateway notices if the journal was restored from a backup since.
        - type: Prefixes of entry types, separated by commas, for example `session.,turn.failed`.
        - subject: Path of a resource, for example `sessions/{sessionId}`.
        - actor: Originator of the entries, for example `user:{userId}`.

        Raises RestError with the code `COMPACTED` if entries after `after` were removed, or if the journal was restored from a backup.
        """
        position = _position_of(after)
        async for event in self.journal.list_stream(type=type, subject=subject, actor=actor, last_event_id=position):
            if "specversion" in event.data:
                entry: JournalEntry = event.data
                yield entry

    async def follow_audit(
        self,
        *,
        after: int | JournalEntry | AuditEntry | None = None,
        type: str | None = None,
        subject: str | None = None,
        actor: str | None = None,
        search: str | None = None,
        diff: bool | None = None,
    ) -> AsyncIterator[AuditEntry]:
        """Follows the audit, as `follow_journal` the journal: changes with the state before and after, and rejected requests."""
        position = _position_of(after)
        stream = self.audit.list_stream(type=type, subject=subject, actor=actor, search=search, diff=diff, last_event_id=position)
        async for event in stream:
            if "specversion" in event.data:
                entry: AuditEntry = event.data
                yield entry

    async def close(self) -> None:
        await self._requester.close()
        if self._own is not None:
            await self._own.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.close()


def _position_of(after: int | JournalEntry | AuditEntry | None) -> str | None:
    if after is None or isinstance(after, int):
        return None if after is None else str(after)
    return f"{after['sequence']}:{after['id']}"
