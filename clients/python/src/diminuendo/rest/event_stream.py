"""Event streams of sessions and of the journal."""

import asyncio
import json
import math
import random
from collections.abc import AsyncIterator, Mapping
from contextlib import AbstractAsyncContextManager, AsyncExitStack
from typing import Any, Protocol

import httpx

from .._generated.gateway.limits import HEARTBEAT_INTERVAL
from .._outage import FirstContact, Outage
from .._reconnect import Backoff, backoff
from .._requester import Request, ServerSentEvent
from .._server_sent_events import EventParser
from .._token import NoTokenError
from ..errors import ConnectionLostError, GatewayError, RequestTimeoutError
from .errors import RestError, UnexpectedAnswerError, connection_error, is_passing
from .retry import OnRetry, Retry

SILENCE_GRACE = 5.0
"""Maximum delay of a heartbeat before a stream is considered dead, in seconds."""
CONNECT_TIMEOUT = 10.0
READING_TIME = 1.0
"""Time to read data that has arrived after the reader was busy, before the stream is considered dead, in seconds."""
LAST_EVENT_ID = "last-event-id"
MEDIA_TYPE = "text/event-stream"
SILENT = "The event stream has gone silent."
NOTHING_RECEIVED = "Nothing was received. A proxy or the httpx client may buffer the response, or all connections are in use."


class StreamOpener(Protocol):
    """The requester as used by a stream."""

    first_contact: FirstContact

    async def authorized(self, headers: Mapping[str, Any] | None, seconds: float) -> dict[str, str]: ...

    def rejection_of(self, response: httpx.Response, body: bytes) -> RestError: ...

    def open(
        self,
        method: str,
        url: str,
        query: Mapping[str, Any] | None,
        headers: Mapping[str, str],
        timeout: httpx.Timeout | None = None,
    ) -> AbstractAsyncContextManager[httpx.Response]: ...


class EventStream:
    """Follows a session's events, the activity of all sessions, or the journal. Reconnects when the stream is lost, and resumes after the last
    event. Each connection to a session starts with a `state_snapshot`. If its `resume` is `reset`, the log was replaced, and all events of the new
    one follow.
    """

    def __init__(
        self,
        opener: StreamOpener,
        request: Request,
        url: str,
        limits: Backoff,
        probe_after: float,
        timeout: float,
        on_retry: OnRetry | None,
    ) -> None:
        """`probe_after` is the time in which a connection must be answered, and in which expected events must arrive; `timeout` that in
        which the stream must start, with all attempts. In seconds.
        """
        self.session_id = request.path_parameters.get("sessionId")
        self._opener = opener
        self._method = request.method
        self._name = request.name
        self._timeout = timeout
        self._on_retry = on_retry
        self._outage = Outage(timeout)
        self._has_started = False
        self._failure: Exception | None = None
        """The reason why the last connection ended."""
        self._url = url
        self._query = dict(request.query)
        self._headers = {**request.headers, "accept": MEDIA_TYPE}
        self._limits = limits
        self._probe_after = probe_after
        self._last_data = 0.0
        """Time at which data was last received, by the event loop's clock."""
        self._due: float | None = None
        """Deadline for expected events; None if none are expected."""
        self._reading: asyncio.Timeout | None = None
        self._last_id: int | None = None
        """`seq` of the last event received, or the one before the first to be replayed."""
        self._failures = 0
        self._asked_pause = 0.0
        self._is_over = False
        self._connection = AsyncExitStack()

    def expect(self, sent_at: float, seconds: float | None = None) -> None:
        """Events are expected, because a request sent at `sent_at` was answered, or because its connection may be dead. If none
        arrive in time, the stream reconnects.
        """
        if self._last_data >= sent_at:
            return
        due = asyncio.get_running_loop().time() + (self._probe_after if seconds is None else seconds)
        self._due = due if self._due is None else min(due, self._due)
        if self._reading is not None:
            self._reading.reschedule(self._due)

    async def close(self) -> None:
        """Closes the connection and ends the loop over the events. After `break`, Python closes it only some time later."""
        self._is_over = True
        await self._connection.aclose()

    async def events(self) -> AsyncIterator[ServerSentEvent]:
        timeout = httpx.Timeout(CONNECT_TIMEOUT, read=HEARTBEAT_INTERVAL / 1000 + SILENCE_GRACE)
        while not self._is_over:
            try:
                headers = await self._opener.authorized(self._headers, self._timeout if self._has_started else self._outage.left)
                async with AsyncExitStack() as self._connection:
                    async with asyncio.timeout(self._time_to_begin()):
                        response = await self._connection.enter_async_context(
                            self._opener.open(self._method, self._url, self._query, headers, timeout)
                        )
                        if not (response.is_success and response.headers.get("content-type", "").startswith(MEDIA_TYPE)):
                            raise self._opener.rejection_of(response, await response.aread())
                    self._failure = None
                    async for event in self._read(response):
                        yield event
            except httpx.LocalProtocolError, httpx.UnsupportedProtocol:
                # The request itself is invalid.
                raise
            except httpx.RequestError as error:
                self._failure = connection_error(error)
            except (NoTokenError, ConnectionLostError) as error:
                self._failure = error
            except TimeoutError:
                # An attempt that the time limit has cut short shows less than the one before.
                if self._has_started or self._failure is None:
                    self._failure = ConnectionLostError(SILENT if self._has_started else NOTHING_RECEIVED)
            except RestError as error:
                if not is_passing(error):
                    raise
                self._failure = error
                self._asked_pause = error.retry_after or 0.0
            if not self._is_over:
                await self._pause()

    async def _read(self, response: httpx.Response) -> AsyncIterator[ServerSentEvent]:
        parser = EventParser()
        pieces = response.aiter_bytes()
        while not self._is_over and (piece := await self._next(pieces)) is not None:
            for kind, text, event_id in parser.feed(piece):
                event = ServerSentEvent(kind, _parse(text, response.status_code), event_id)
                if self._take(event):
                    yield event
            if self.session_id is None and parser.last_id is not None:
                # The stream works, even if it has nothing to send.
                self._works()
                self._headers[LAST_EVENT_ID] = parser.last_id

    async def _next(self, pieces: AsyncIterator[bytes]) -> bytes | None:
        """Returns the next piece; None at the end. Raises TimeoutError if expected data does not arrive in time."""
        loop = asyncio.get_running_loop()
        if not self._has_started:
            self._due = loop.time() + self._outage.left
        try:
            async with asyncio.timeout_at(None if self._due is None else max(self._due, loop.time() + READING_TIME)) as self._reading:
                piece = await anext(pieces, None)
        finally:
            self._reading = None
            self._due = None
        self._last_data = loop.time()
        self._has_started = self._has_started or piece is not None
        return piece

    def _time_to_begin(self) -> float | None:
        """The time limit for opening a stream. It doubles with each failed attempt, in case the gateway is slow."""
        limit = min(self._probe_after * 2.0 ** min(self._failures, 3), math.inf if self._has_started else self._outage.left)
        return None if math.isinf(limit) else limit

    def _works(self) -> None:
        self._failures = 0
        self._outage.end()

    def _take(self, event: ServerSentEvent) -> bool:
        """Handles an event. Returns whether it is new."""
        if event.event == "state_snapshot":
            self._resume_from(event.data["replayFrom"] - 1, event.data["epoch"])
        elif event.event == "room_joined":
            self._query["epoch"] = event.data["epoch"]
            if event.data["resume"] != "continued":
                self._resume_from(event.data["lastSeq"] if event.data["resume"] == "live" else 0, None)
        elif event.event in ("session_synced", "activity_synced", "room_synced"):
            # Not at the snapshot, which is also sent if the log cannot be read.
            self._works()
        elif event.event == "session_deleted":
            # The stream of all sessions' activity continues.
            self._is_over = self.session_id is not None
        elif event.event == "server_shutdown":
            self._asked_pause = event.data["reconnectAfterMs"] / 1000
        elif event.event == "error":
            error = GatewayError(event.data)
            if not error.retryable:
                raise error
            self._failure = error
            self._asked_pause = error.retry_after or 0.0
            return False
        elif "specversion" in event.data:
            if self._last_id is not None and event.data["sequence"] <= self._last_id:
                return False
            self._last_id = event.data["sequence"]
            self._headers[LAST_EVENT_ID] = event.id
        elif "seq" in event.data and "ts" in event.data:
            if self._last_id is not None and event.data["seq"] <= self._last_id:
                return False
            # A room filters its events, so only the numbers of a session have no gaps.
            if self.session_id is not None and self._last_id is not None and event.data["seq"] > self._last_id + 1:
                raise ConnectionLostError("The event stream has skipped an event.")
            self._works()
            self._resume_from(event.data["seq"], None)
        return True

    def _resume_from(self, seq: int, epoch: str | None) -> None:
        self._last_id = seq
        self._headers[LAST_EVENT_ID] = str(seq)
        if epoch is not None:
            self._query["epoch"] = epoch

    async def _pause(self) -> None:
        """Waits before the next connection. Raises RequestTimeoutError if the stream can no longer start in time."""
        failure = self._failure = self._failure or ConnectionLostError("The event stream was closed.")
        delay = max(self._asked_pause, backoff(self._failures, self._limits, random.random()))
        self._failures += 1
        self._asked_pause = 0.0
        if not self._has_started and delay >= self._outage.left:
            raise RequestTimeoutError.after(f"{self._name} could not be started within {self._timeout:g} s.", failure)
        if self._on_retry is None:
            self._opener.first_contact.warn(failure)
            self._outage.warn(failure)
        else:
            self._on_retry(Retry(self._name, failure, delay))
        await asyncio.sleep(delay)


def _parse(text: str, status: int) -> dict[str, Any]:
    try:
        data = json.loads(text)
    except ValueError:
        data = None
    if not isinstance(data, dict):
        raise UnexpectedAnswerError(status, "Unexpected response: an event that is not a JSON object.")
    return data
