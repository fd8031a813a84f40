"""A WebSocket that sends messages without waiting."""

import asyncio
import ssl
import time
from collections.abc import Mapping, Sequence
from typing import Any, Protocol

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidStatus, WebSocketException
from websockets.http11 import Response
from websockets.typing import Subprotocol

from ._http import USER_AGENT
from ._redirects import is_same_server

ABNORMAL = 1006
"""Close code of a connection that was lost without a close frame."""
GOODBYE = 1.0
"""Time limit for the closing handshake, in seconds."""


class SocketOwner(Protocol):
    """Receives the events of a WebSocket."""

    def socket_opened(self) -> None: ...

    def socket_received(self, data: str | bytes) -> None: ...

    def socket_closed(self, code: int, reason: str) -> None:
        """The connection was closed. No further events follow."""
        ...

    def socket_rejected(self, problem: str, response: Response | None) -> None:
        """The connection could not be opened. `response` is the one that rejected the upgrade, if any."""
        ...


class _Connection(ClientConnection):
    """Records when data is received, including that of incomplete messages."""

    last_data = 0.0

    def data_received(self, data: bytes) -> None:
        self.last_data = time.monotonic()
        super().data_received(data)


class _Connect(connect):
    """Follows only redirects within the server, because a client sends its credentials to whoever accepts the connection."""

    def process_redirect(self, exc: Exception) -> Exception | str:
        try:
            target = super().process_redirect(exc)
        except WebSocketException:
            # The target is not a WebSocket, for example a page for signing in.
            return exc
        return exc if isinstance(target, str) and not is_same_server(self.uri, target) else target


class WebSocket:
    """A WebSocket that starts to connect when it is created. Its owner is notified only after the constructor has returned."""

    def __init__(
        self,
        url: str,
        owner: SocketOwner,
        *,
        subprotocols: Sequence[str] = (),
        headers: Mapping[str, str] | None = None,
        open_timeout: float | None = None,
        ping_interval: float | None = None,
        ping_timeout: float | None = None,
        max_queue: int = 16,
        tls: ssl.SSLContext | None = None,
    ) -> None:
        self._owner = owner
        self._connection: _Connection | None = None
        self._outgoing: asyncio.Queue[str | None] = asyncio.Queue()
        """Messages to send; None is a ping."""
        self._is_over = False
        # Without the argument, wss:// uses the default certificates; None would be rejected.
        secure: dict[str, Any] = {} if tls is None else {"ssl": tls}
        self._connecting = _Connect(
            url,
            subprotocols=[Subprotocol(name) for name in subprotocols] or None,
            additional_headers=headers,
            user_agent_header=USER_AGENT,
            compression=None,
            max_size=None,
            open_timeout=open_timeout,
            close_timeout=GOODBYE,
            ping_interval=ping_interval,
            ping_timeout=ping_timeout,
            max_queue=max_queue,
            create_connection=_Connection,
            **secure,
        )
        self._task = asyncio.ensure_future(self._live())
        self._task.add_done_callback(self._ended)

    def send(self, text: str) -> None:
        """Queues a message."""
        self._outgoing.put_nowait(text)

    def ping(self) -> None:
        """Queues a ping."""
        self._outgoing.put_nowait(None)

    @property
    def last_data(self) -> float:
        """Time at which data was last received, by `time.monotonic`; 0 before the connection is open."""
        return 0.0 if self._connection is None else self._connection.last_data

    def close(self) -> None:
        """Closes the connection without notifying its owner."""
        if not self._is_over:
            self._is_over = True
            if not self._task.cancelling():
                self._task.cancel()
            _ENDING.add(self._task)
            self._task.add_done_callback(_ENDING.discard)

    async def _live(self) -> None:
        try:
            connection = await self._connecting
        except InvalidStatus as error:
            self._rejected(f"it responded with status {error.response.status_code}", error.response)
            return
        except Exception as error:
            # Report every error, for example an invalid proxy setting, so that callers do not wait forever.
            self._rejected(str(error) or type(error).__name__, None)
            return
        if isinstance(connection, _Connection):
            self._connection = connection
        writer = asyncio.ensure_future(self._write(connection))
        try:
            self._owner.socket_opened()
            async for data in connection:
                self._owner.socket_received(data)
        except ConnectionClosed:
            # The close code and reason are reported below.
            pass
        except Exception as error:
            # A message could not be processed. The owner may reconnect.
            message = "Failed to process a message from the server."
            asyncio.get_running_loop().call_exception_handler({"message": message, "exception": error})
        finally:
            writer.cancel()
            await _close(connection)
        if not self._is_over:
            self._is_over = True
            self._owner.socket_closed(connection.close_code or ABNORMAL, connection.close_reason or "")

    async def _write(self, connection: ClientConnection) -> None:
        try:
            while True:
                text = await self._outgoing.get()
                if text is None:
                    await connection.ping()
                else:
                    await connection.send(text)
        except ConnectionClosed:
            # The reader reports it.
            return

    def _ended(self, task: asyncio.Task[None]) -> None:
        """`asyncio.run` cancels the task when its loop ends."""
        if task.cancelled() and not self._is_over:
            self._is_over = True
            self._owner.socket_closed(ABNORMAL, "The event loop has ended.")

    def _rejected(self, problem: str, response: Response | None) -> None:
        if not self._is_over:
            self._is_over = True
            self._owner.socket_rejected(problem, response)


_ENDING: set[asyncio.Task[None]] = set()
"""Tasks of closed WebSockets that wait for the closing handshake."""


async def _close(connection: ClientConnection) -> None:
    try:
        await connection.close()
    except OSError, WebSocketException:
        # The connection is closed in any case.
        return


async def farewells() -> None:
    """Waits until all closed connections have finished their closing handshake."""
    loop = asyncio.get_running_loop()
    ending = [task for task in _ENDING if task.get_loop() is loop]
    if ending:
        await asyncio.wait(ending)


def owner_key_headers(token: str | None) -> Mapping[str, str] | None:
    """Returns the header for a token that is the key of a gateway in dev mode, which rejects an upgrade without it."""
    return {"authorization": f"Bearer {token}"} if token is not None and token.startswith("dimok_") else None
