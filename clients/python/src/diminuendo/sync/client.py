"""Synchronous client of the gateway's REST API."""

import asyncio
import inspect
from collections.abc import Callable, Generator
from types import TracebackType
from typing import Self

import httpx

from .._generated.gateway.sync_operations import SyncGatewayOperations
from .._generated.gateway.types import AuditEntry, JournalEntry
from .._reconnect import Backoff
from .._token import TokenSource
from ..rest.client import RestClient
from ..rest.retry import OnRetry
from ..rest.waiting import OnProgress
from .requester import ProcessClient, SyncRequester


class SyncRestClient(SyncGatewayOperations):
    """A `RestClient` for code without `await`. It has the same methods, and repeats requests and resumes streams in the same way.

    Threads may share a client, and it keeps working after `fork`. Ctrl-C cancels the call in progress. A client that is not closed
    does not keep the process alive.
    """

    def __init__(
        self,
        url: str,
        *,
        token: TokenSource | None = None,
        request_timeout: float = 30.0,
        probe_after: float = 5.0,
        retry: Backoff | None = None,
        http: Callable[[], httpx.AsyncClient] | None = None,
        on_retry: OnRetry | None = None,
        on_progress: OnProgress | None = None,
        patience: float | None = None,
    ) -> None:
        """The arguments are those of `RestClient`, except for:

        - token: A function may block. It is called in another thread, with the caller's context variables.
        - http: A function that creates the httpx client, for example with proxies or certificates. It is called again in a forked
          process, which needs its own connections. `close` closes its result.
        - on_retry, on_progress: They are called in the client's own thread, and must neither block nor use the client.

        Raises ValueError if `url` is invalid, and TypeError if `http` does not create an `httpx.AsyncClient`.
        """
        source = _in_thread(token)

        def create() -> ProcessClient:
            client = http() if callable(http) else None
            if http is not None and not isinstance(client, httpx.AsyncClient):
                raise TypeError("http must be a function that returns an httpx.AsyncClient, for example `lambda: httpx.AsyncClient()`.")
            rest = RestClient(
                url,
                token=source,
                request_timeout=request_timeout,
                probe_after=probe_after,
                retry=retry,
                http=client,
                on_retry=on_retry,
                on_progress=on_progress,
                patience=patience,
            )
            return ProcessClient(rest, client)

        self._requester = SyncRequester(create)
        super().__init__(self._requester)

    def follow_journal(
        self,
        *,
        after: int | JournalEntry | None = None,
        type: str | None = None,
        subject: str | None = None,
        actor: str | None = None,
    ) -> Generator[JournalEntry]:
        """Yields each entry of the tenant's journal exactly once and in order. See `RestClient.follow_journal`."""
        return self._requester.iterate(lambda rest: rest.follow_journal(after=after, type=type, subject=subject, actor=actor))

    def follow_audit(
        self,
        *,
        after: int | JournalEntry | AuditEntry | None = None,
        type: str | None = None,
        subject: str | None = None,
        actor: str | None = None,
        search: str | None = None,
        diff: bool | None = None,
    ) -> Generator[AuditEntry]:
        """Yields changes with the state before and after, and rejected requests. See `RestClient.follow_audit`."""
        return self._requester.iterate(
            lambda rest: rest.follow_audit(after=after, type=type, subject=subject, actor=actor, search=search, diff=diff)
        )

    def close(self) -> None:
        """Closes the connections of this process. Calls and loops in progress, and all later ones, raise ClosedError."""
        self._requester.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()


def _in_thread(source: TokenSource | None) -> TokenSource | None:
    """Moves a token function off the event loop, where it would block the calls of all threads."""
    if not callable(source):
        return source

    async def token() -> str:
        result = await asyncio.to_thread(source)
        return await result if inspect.isawaitable(result) else result

    return token
