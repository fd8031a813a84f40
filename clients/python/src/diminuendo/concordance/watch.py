"""Watches."""

import asyncio
import random
import ssl
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from types import TracebackType
from typing import Any, Self

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import InvalidStatus, WebSocketException
from websockets.typing import Subprotocol

from .._generated.concordance.sockets import PROTOCOL_VERSION, STREAM_PATH, SUBPROTOCOL_PREFIX
from .._generated.concordance.stream_methods import WATCH_CHANGE, WATCH_PROGRESS
from .._generated.concordance.types import Change
from .._resume_cursor import ResumeCursor
from .._rpc_message import call_text, read_rpc_message
from .attempts import pause
from .change_buffer import ChangeBuffer
from .errors import CompactedError, ConcordanceConnectionError, ConcordanceError, error_of_body, error_of_rpc, unreachable
from .nodes import Nodes
from .own_writes import CATCH_UP

type OnChange = Callable[[Change], Awaitable[None] | None]
"""A function called with each change. If it returns an awaitable, the next call waits for it."""

OPEN_TIMEOUT = 1.0
"""Time limit for opening a connection, in seconds."""
PING_INTERVAL = 3.0
PING_TIMEOUT = 2.0
"""Interval of pings and time limit of their responses, in seconds."""
SUBPROTOCOL = Subprotocol(f"{SUBPROTOCOL_PREFIX}{PROTOCOL_VERSION}")
CHANGE_FIELDS = ("namespace", "key", "op", "value", "version", "revision", "updatedBy", "updatedAt")


@dataclass(frozen=True)
class WatchOptions:
    nodes: Nodes
    api_key: str
    timeout: float
    """Time limit for a response, and for a node that is behind to catch up, in seconds."""
    forget: Callable[[Watch], None]
    """Called when a watch has ended completely."""


class Watch:
    """A watch of a namespace and those nested in it. It yields each change exactly once. A loop over it ends when the watch is
    closed. It raises a CompactedError if missed changes are no longer available, and a ConcordanceError if the cluster rejects
    the watch.

    Use it in `async with`, or call `close` when it is no longer needed.
    """

    def __init__(
        self,
        options: WatchOptions,
        namespace: str,
        since: int | None,
        on_change: OnChange | None,
        cluster_id: str | None = None,
        *,
        is_linearizable: bool = False,
    ) -> None:
        """`is_linearizable`: whether a watch without `since` must start after every acknowledged write."""
        self.namespace = namespace
        self._options = options
        self._cursor = ResumeCursor(since)
        self._buffer = ChangeBuffer(since)
        self._is_linearizable = is_linearizable
        self._failures = 0
        self.cluster_id = cluster_id
        """Cluster that the revision belongs to. Pass it with `since` to resume in another process. None until the watch has started."""
        self._opening: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._ending: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._task = asyncio.ensure_future(self._live())
        self._task.add_done_callback(lambda _: options.forget(self))
        self._notifying = None if on_change is None else asyncio.ensure_future(self._notify(on_change))
        # Callers need not await these: the loop reports errors as well.
        for future in (self._opening, self._ending, self._notifying):
            if future is not None:
                future.add_done_callback(lambda done: done.cancelled() or done.exception())

    @property
    def revision(self) -> int | None:
        """Revision from which a later watch can resume, also in another process: pass it as `since`. All changes up to it were
        processed. It excludes the revision of the current change, as more changes may share it. None until the watch has
        started, unless it was started with `since`.
        """
        return self._buffer.revision

    async def opened(self) -> None:
        """Returns when the watch is active: it delivers every later change. Raises if it ends before."""
        await asyncio.shield(self._opening)

    async def ended(self) -> None:
        """Returns when the watch was closed. Raises the error that ended it, which may come from `on_change`."""
        await asyncio.shield(self._ending if self._notifying is None else self._notifying)

    def close(self) -> None:
        """Closes the watch and discards changes that were not read."""
        self._buffer.drop()
        self._finish(None)

    async def gone(self) -> None:
        """For the client: waits until the watch has ended completely."""
        await asyncio.wait([self._task])

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> Change:
        change = await self._buffer.take()
        if change is None:
            raise StopAsyncIteration
        return change

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()

    async def _notify(self, on_change: OnChange) -> None:
        try:
            async for change in self:
                outcome = on_change(change)
                if outcome is not None:
                    await outcome
        finally:
            self.close()

    async def _live(self) -> None:
        """Keeps the watch subscribed: subscribes again whenever a subscription is lost, and resumes at its last position."""
        nodes = self._options.nodes
        while True:
            address = nodes.destination(False).address
            try:
                await self._follow(address)
            except CompactedError as error:
                self._finish(error)
                return
            except ConcordanceError as error:
                nodes.handle_error(address, error, goes_to_leader=False)
                if not error.retryable:
                    self._finish(error)
                    return
            except ssl.SSLError as error:
                nodes.failed(address, unreachable(address, str(error)))
            except (OSError, TimeoutError, EOFError, WebSocketException) as error:
                nodes.failed(address, ConcordanceConnectionError(f"The connection to {address} was lost: {error}"))
            except Exception as error:
                # The error would occur on every node.
                self._finish(error)
                return
            await asyncio.sleep(pause(self._failures, random.random()))
            self._failures += 1

    async def _follow(self, address: str) -> None:
        """Subscribes on a node and receives changes until the connection is lost."""
        since = self._cursor.since
        params: dict[str, Any] = {"namespace": self.namespace}
        if since is not None:
            params["sinceRevision"] = since
            if self.cluster_id is not None:
                params["clusterId"] = self.cluster_id
        try:
            connection = await connect(
                self._options.nodes.url("ws", address, STREAM_PATH),
                ssl=self._options.nodes.tls,
                subprotocols=[SUBPROTOCOL],
                additional_headers={"authorization": f"Bearer {self._options.api_key}"},
                compression=None,
                max_size=None,
                open_timeout=OPEN_TIMEOUT,
                close_timeout=OPEN_TIMEOUT,
                ping_interval=PING_INTERVAL,
                ping_timeout=PING_TIMEOUT,
            )
        except InvalidStatus as rejected:
            error = error_of_body(read_rpc_message(bytes(rejected.response.body or b"")))
            raise error or rejected from rejected
        try:
            async with asyncio.timeout(self._options.timeout):
                if since is None and self._is_linearizable:
                    await connection.send(call_text(1, "kv/list", {**params, **CATCH_UP}))
                    if (problem := (await _answer(connection)).get("error")) is not None:
                        raise error_of_rpc(problem)
                await connection.send(call_text(2, "watch/subscribe", params))
                self._begun(await _answer(connection))
            async for data in connection:
                await self._receive(data)
        finally:
            with suppress(OSError, WebSocketException):
                await connection.close()

    def _begun(self, answer: Mapping[str, Any]) -> None:
        error = answer.get("error")
        if error is not None:
            rejection = error_of_rpc(error)
            if rejection.code == "COMPACTED":
                raise CompactedError(rejection.message, rejection.data.get("compactedTo", 0), rejection.data.get("clusterId"))
            raise rejection
        revision: int = answer["result"]["revision"]
        self.cluster_id = answer["result"]["clusterId"]
        self._failures = 0
        is_first = self._cursor.since is None
        self._cursor.begun(revision)
        self._cursor.restarted()
        if is_first:
            self._buffer.mark(revision)
        if not self._opening.done():
            self._opening.set_result(None)

    async def _receive(self, data: str | bytes) -> None:
        message = read_rpc_message(data)
        if message is None:
            raise ConnectionError("The node sent an invalid message.")
        params = message.get("params", {})
        if message.get("method") == WATCH_CHANGE:
            if self._cursor.take(params["revision"]):
                change: Any = {name: params[name] for name in CHANGE_FIELDS if name in params}
                await self._buffer.put(change, len(data))
        elif message.get("method") == WATCH_PROGRESS:
            self._cursor.reached(params["revision"])
            self._buffer.mark(params["revision"])

    def _finish(self, error: Exception | None) -> None:
        if self._ending.done():
            return
        self._buffer.end(error)
        if not self._opening.done():
            self._opening.set_exception(error or ConcordanceConnectionError("The watch was closed."))
        if error is None:
            self._ending.set_result(None)
        else:
            self._ending.set_exception(error)
        self._task.cancel()


async def _answer(connection: ClientConnection) -> Mapping[str, Any]:
    """Returns the response to the only pending call of a connection."""
    async for data in connection:
        message = read_rpc_message(data)
        if message is not None and ("result" in message or "error" in message):
            return message
    raise ConnectionError("The connection was closed before the call was answered.")
