"""Requests to the gateway's REST API."""

import asyncio
import math
import random
import time
import uuid
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import aclosing, asynccontextmanager
from dataclasses import replace
from typing import Any
from weakref import WeakSet

import httpx

from .._http import USER_AGENT, HttpClients
from .._outage import WARN_AFTER, FirstContact
from .._reconnect import Backoff, backoff
from .._redirects import repeats
from .._requester import Answer, Request, ServerSentEvent, Wait
from .._token import LEAD, NoTokenError, TokenSource, bearer_of, expiry_of, token_of
from ..errors import ConnectionLostError, DiminuendoError, RequestTimeoutError
from .errors import (
    RestError,
    UnexpectedAnswerError,
    body_of,
    connection_error,
    error_of,
    is_foreign_page,
    is_passing,
    is_unprocessed,
    was_sent,
)
from .event_stream import CONNECT_TIMEOUT, EventStream
from .retry import OnRetry, Retry
from .wait_for_work import wait_for_work
from .waiting import MIN_WAIT, PREFER, OnProgress, is_progress, preferred_wait, wait_preference
from .waiting_call import WaitingCall

IDEMPOTENCY_KEY = "idempotency-key"
REPEATABLE = frozenset({"GET", "HEAD"})
"""Methods without side effects."""
DOUBTED_CONFLICTS = 2
"""Number of conflicts without a delay after which a request is repeated. A gateway of 0.4.0 reports a running attempt in that way."""
SLOWEST_UPLINK = 128 * 1024
"""Minimum upload speed assumed when waiting for a response, in bytes per second."""


class RestRequester:
    """Sends requests, and repeats them where that is safe: those that could not be sent, those without side effects, those with an
    `Idempotency-Key` (added wherever the operation supports one), and those that the gateway defers.
    """

    def __init__(
        self,
        http: httpx.AsyncClient | HttpClients,
        url: str,
        token: TokenSource | None,
        timeout: float,
        limits: Backoff,
        probe_after: float,
        on_retry: OnRetry | None = None,
        on_progress: OnProgress | None = None,
        patience: float | None = None,
    ) -> None:
        self._patience = 4 * timeout if patience is None else patience
        if not self._patience >= 0:
            raise ValueError("patience must be 0 or a positive number.")
        self._on_progress = on_progress
        self._on_retry = on_retry
        self._http = http
        self._url = url
        self._source = token
        self._token: str | None = None
        self._timeout = timeout
        self._limits = limits
        self._probe_after = probe_after
        self._has_contact = False
        self.first_contact = FirstContact(str(httpx.URL(url).copy_with(userinfo=b"")), is_quiet=on_retry is not None)
        self._streams: WeakSet[EventStream] = WeakSet()

    async def request(self, request: Request) -> Answer:
        given = {name: str(value) for name, value in request.headers.items()}
        if request.takes_key:
            given.setdefault(IDEMPOTENCY_KEY, str(uuid.uuid4()))
        if request.waits:
            return await self._called(replace(request, headers=given))
        if not request.is_slow or PREFER in given:
            return await self._retried(replace(request, headers=given))
        prefer = wait_preference(self._timeout, self._on_progress is not None)
        request = replace(request, headers={**given, PREFER: prefer})
        has_begun = False
        while True:
            next_at = time.monotonic() + MIN_WAIT
            try:
                answer = await self._retried(request)
            except RestError as error:
                # A rate limit does not stop work that has begun.
                if not (has_begun and error.code == "RATE_LIMITED"):
                    raise
                next_at += error.retry_after or 0.0
            else:
                has_begun = is_progress(answer.headers)
                if not has_begun:
                    return answer
                if self._on_progress is not None:
                    self._on_progress(answer.body)
            await asyncio.sleep(next_at - time.monotonic())

    async def _called(self, request: Request) -> Answer:
        """Sends the request of `turns.run`, and adds the session and the key to its errors."""
        call = WaitingCall((request.body or {}).get("sessionId"), self._patience, self._has_contact)
        try:
            return await (self._retried(request) if PREFER in request.headers else self._until_end(request, call))
        except DiminuendoError as error:
            turn = error.turn if isinstance(error, RestError) else None
            error.session_id = call.session_id if turn is None else turn.get("sessionId")
            error.idempotency_key = request.headers[IDEMPOTENCY_KEY]
            raise

    async def _until_end(self, request: Request, call: WaitingCall) -> Answer:
        while True:
            next_at = time.monotonic() + MIN_WAIT
            # The first response comes at once, so that the session is known if the gateway becomes unreachable.
            prefer = wait_preference(self._timeout, False) if call.is_accepted else "wait=0"
            try:
                answer = await self._retried(replace(request, headers={**request.headers, PREFER: prefer}), call.failed)
            except DiminuendoError as error:
                asked = error.retry_after if isinstance(error, RestError) else None
                delay = max(next_at - time.monotonic(), asked or 0.0)
                if not call.outlasts(error, delay):
                    raise
                if self._on_retry is not None:
                    self._on_retry(Retry(request.name, error, delay))
            else:
                if answer.status != httpx.codes.ACCEPTED:
                    return answer
                delay = next_at - time.monotonic() if call.is_accepted else 0.0
                call.accepted(answer.body.get("sessionId"))
            await asyncio.sleep(delay)

    async def _retried(self, request: Request, is_last: Callable[[Exception], bool] = lambda _: False) -> Answer:
        is_repeatable = request.method in REPEATABLE or IDEMPOTENCY_KEY in request.headers
        wait = preferred_wait(request.headers.get(PREFER, ""))
        is_upload = request.files is not None or request.data is not None
        deadline = time.monotonic() + self._timeout + wait + (request.size / SLOWEST_UPLINK if is_upload else 0.0)
        late = f"{request.name} was not answered within {self._timeout + wait:g} s."
        attempt = 0
        is_uncertain = False
        conflicts = 0
        failure: Exception | None = None
        while True:
            # The time limit doubles with each attempt, as the gateway may be slow and the connection alive.
            time_limit = wait + self._probe_after * 2 ** min(attempt, 64) if is_repeatable else math.inf
            sent_at = asyncio.get_running_loop().time()
            try:
                answer = await self._attempt(request, deadline, time_limit)
            except httpx.LocalProtocolError, httpx.UnsupportedProtocol:
                # The request itself is invalid.
                raise
            except NoTokenError as error:
                raise RequestTimeoutError.after(f"{request.name} timed out after {self._timeout:g} s.", error) from error
            except TimeoutError as error:
                # An attempt that the time limit has cut short shows less than the one before.
                raise RequestTimeoutError.after(late, failure) from (failure or error)
            except httpx.RequestError as error:
                is_uncertain = is_uncertain or was_sent(error)
                if isinstance(error, httpx.ReadTimeout):
                    for stream in self._streams:
                        stream.expect(sent_at, 0.0)
                if was_sent(error) and not is_repeatable:
                    message = f"The connection was lost before {request.name} was answered. Whether it took effect is unknown."
                    raise ConnectionLostError(message) from error
                delay = backoff(attempt, self._limits, random.random())
                failure = connection_error(error)
                if is_last(error):
                    raise RequestTimeoutError.after(f"{request.name} was not answered.", failure) from error
                if time.monotonic() + delay >= deadline:
                    raise RequestTimeoutError.after(late, failure) from error
            except RestError as rejection:
                # An error with a turn is its outcome, which a repetition gets again.
                if rejection.turn is not None or is_last(rejection):
                    raise
                failure = rejection
                # A proxy may have passed the request on before it failed.
                is_foreign = isinstance(rejection, UnexpectedAnswerError)
                is_uncertain = is_uncertain or is_foreign
                delay = max(rejection.retry_after or 0.0, backoff(attempt, self._limits, random.random()))
                # The first attempt may still be in progress. Its response is available afterwards.
                is_conflict = is_uncertain and rejection.code == "CONFLICT"
                conflicts += is_conflict
                is_handled = is_conflict and (rejection.retry_after is not None or conflicts <= DOUBTED_CONFLICTS)
                is_deferred = is_passing(rejection) and (
                    request.method in REPEATABLE or is_unprocessed(rejection) or (is_foreign and is_repeatable)
                )
                if not (is_deferred or is_handled) or time.monotonic() + delay >= deadline:
                    raise
            else:
                self._has_contact = True
                self._expect_events(request, sent_at)
                return answer
            attempt += 1
            self.first_contact.warn(failure)
            if self._on_retry is not None:
                self._on_retry(Retry(request.name, failure, delay))
            await asyncio.sleep(delay)

    async def wait(self, request: Request, wait: Wait) -> Answer:
        def on_retry(error: Exception, delay: float) -> None:
            if self._on_retry is not None:
                self._on_retry(Retry(request.name, error, delay))

        try:
            async with asyncio.timeout(wait.timeout) as limit:
                # An address that has never responded may be wrong.
                return await wait_for_work(
                    lambda: self.request(request), wait, lambda: self._patience if self._has_contact else 0, on_retry
                )
        except TimeoutError:
            if limit.expired():
                raise RequestTimeoutError(f"The work of {request.name} has not ended within {wait.timeout:g} s. It continues.") from None
            raise

    async def read(self, request: Request) -> AsyncIterator[bytes]:
        try:
            headers = await self.authorized(request.headers, self._timeout)
            async with self.open(request.method, self._url_of(request), request.query, headers) as response:
                if response.status_code not in request.statuses or is_foreign_page(response):
                    raise self.rejection_of(response, await response.aread())
                async for piece in response.aiter_bytes():
                    yield piece
        except NoTokenError as error:
            raise RequestTimeoutError.after(f"{request.name} timed out after {self._timeout:g} s.", error) from error
        except httpx.RequestError as error:
            raise ConnectionLostError(f"The connection was lost while the response to {request.name} was read.") from error

    def events(self, request: Request) -> AsyncIterator[ServerSentEvent]:
        stream = EventStream(self, request, self._url_of(request), self._limits, self._probe_after, self._timeout, self._on_retry)
        self._streams.add(stream)
        return stream.events()

    async def close(self) -> None:
        """Closes the event streams."""
        for stream in list(self._streams):
            await stream.close()

    @asynccontextmanager
    async def open(
        self,
        method: str,
        url: str,
        query: Mapping[str, Any] | None,
        headers: Mapping[str, str],
        timeout: httpx.Timeout | None = None,
    ) -> AsyncIterator[httpx.Response]:
        """Sends a request whose response is read in pieces."""
        request = (await self._client()).build_request(method, url, params=query, headers=headers, timeout=timeout or self._timeout)
        async with aclosing(await self._send(request, stream=True)) as response:
            yield response

    async def authorized(self, headers: Mapping[str, Any] | None, seconds: float) -> dict[str, str]:
        """Returns the headers of a request, including the token if there is one. Raises NoTokenError if that takes longer."""
        if self._token is None or _expires_soon(self._token):
            try:
                async with asyncio.timeout(seconds):
                    self._token = await token_of(self._source)
            except TimeoutError as error:
                raise NoTokenError from error
        given = {name: str(value) for name, value in (headers or {}).items()}
        return given if self._token is None else {**given, "authorization": bearer_of(self._token)}

    def rejection_of(self, response: httpx.Response, body: bytes) -> RestError:
        """Reads the error from a response."""
        if response.status_code == httpx.codes.UNAUTHORIZED:
            # Get a new token for the next request.
            self._token = None
        return error_of(response, body)

    def _expect_events(self, request: Request, sent_at: float) -> None:
        """A change to a session causes events on its streams."""
        if request.method not in REPEATABLE:
            for stream in self._streams:
                if stream.session_id == request.path_parameters.get("sessionId"):
                    stream.expect(sent_at)

    async def _attempt(self, request: Request, deadline: float, time_limit: float) -> Answer:
        sent = await self.authorized(request.headers, deadline - time.monotonic())
        content = request.content
        if content is not None:
            sent["content-type"] = request.media_type
        left = max(deadline - time.monotonic(), 0.001)
        arrival = request.size / SLOWEST_UPLINK
        files = None if request.files is None else [("file", (file.name, file.content, file.mime_type)) for file in request.files]
        timeout = httpx.Timeout(
            None, connect=CONNECT_TIMEOUT, pool=CONNECT_TIMEOUT, read=None if math.isinf(time_limit) else time_limit + arrival
        )
        built = (await self._client()).build_request(
            request.method, self._url_of(request), params=request.query, headers=sent, content=content, files=files, timeout=timeout
        )
        # The limits of httpx apply to each piece, not to the whole response.
        async with asyncio.timeout(left):
            response = await self._send(built, stream=False)
        if response.status_code not in request.statuses and not is_progress(response.headers):
            raise self.rejection_of(response, response.content)
        return Answer(response.status_code, body_of(response), response.headers)

    async def _send(self, request: httpx.Request, *, stream: bool) -> httpx.Response:
        """Sends a request. If the httpx client follows redirects, follows only those that repeat the request."""
        http = await self._client()
        # The caller's httpx client may have its own name.
        if request.headers.get("user-agent", "").startswith("python-httpx/"):
            request.headers["user-agent"] = USER_AGENT
        expected = preferred_wait(request.headers.get(PREFER, "")) + int(request.headers.get("content-length", 0)) / SLOWEST_UPLINK
        warning = asyncio.get_running_loop().call_later(expected + WARN_AFTER, self.first_contact.warn, "Nothing was received.")
        try:
            response = await http.send(request, stream=stream, follow_redirects=False)
        finally:
            warning.cancel()
        self.first_contact.is_quiet |= response.status_code < httpx.codes.BAD_GATEWAY
        for _ in range(http.max_redirects if http.follow_redirects else 0):
            redirected = response.next_request
            if redirected is None or not repeats(request, redirected, self._url):
                break
            await response.aclose()
            # httpx has kept the credentials if the origin may receive them.
            response = await http.send(redirected, stream=stream, auth=httpx.Auth(), follow_redirects=False)
        return response

    async def _client(self) -> httpx.AsyncClient:
        return await self._http.current() if isinstance(self._http, HttpClients) else self._http

    def _url_of(self, request: Request) -> str:
        return f"{self._url}{request.target}"


def _expires_soon(token: str) -> bool:
    expires_at = expiry_of(token)
    return expires_at is not None and expires_at - time.time() < LEAD
