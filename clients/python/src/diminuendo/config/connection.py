"""Connections for configuration calls."""

import asyncio
import time
from collections.abc import Callable, Mapping
from typing import Any

from .._generated.gateway.limits import HEARTBEAT_INTERVAL
from .._link import ConnectionOwner
from .._reconnect import reconnect_after
from .._rpc_message import call_text, read_rpc_message
from .._socket_connection import SocketConnection, SocketOptions
from .._web_socket import WebSocket, owner_key_headers
from ..errors import ConnectionLostError
from .errors import ConfigError, error_of

AUTHENTICATION_ID = "authenticate-"
"""Prefix of the IDs of authentication calls. Other calls have numbers."""
PROBE_ID = "probe"
"""ID of the call that checks the connection."""
INTERVAL = HEARTBEAT_INTERVAL / 1000


class ConfigConnection(SocketConnection):
    """A WebSocket connection for configuration calls, including its authentication and liveness checks."""

    def __init__(
        self,
        options: SocketOptions,
        token: str | None,
        owner: ConnectionOwner,
        received: Callable[[Mapping[str, Any]], None],
        probe: Callable[[], tuple[str, Mapping[str, Any]] | None],
        is_awaited: Callable[[], bool],
    ) -> None:
        """`probe` returns a call without side effects that checks the connection; None if there are no subscriptions to keep alive."""
        super().__init__(WebSocket(options.url, self, headers=owner_key_headers(token)), options, owner, is_awaited)
        self._token = token
        self._received = received
        self._next_probe = probe
        self._authentications: dict[str, asyncio.Future[None]] = {}
        self._last_authentication = 0
        self._starting: asyncio.Task[None] | None = None

    def is_awaited(self) -> bool:
        return bool(self._authentications) or self._is_awaited()

    def ask(self) -> None:
        self._socket.ping()

    async def authenticate(self, token: str) -> None:
        """Authenticates the connection, or renews its token. The token is not sent with the upgrade request, because a rejection
        there looks like an unreachable gateway.

        Raises ConfigError if the gateway rejects the token; ConnectionLostError.
        """
        self._last_authentication += 1
        id = f"{AUTHENTICATION_ID}{self._last_authentication}"
        answer: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._authentications[id] = answer
        self.send(call_text(id, "authenticate", {"methodId": "token", "_meta": {"token": token}}))
        await answer

    def close(self) -> None:
        super().close()
        for answer in self._authentications.values():
            if not answer.done():
                answer.set_exception(ConnectionLostError("The connection was lost."))
        self._authentications.clear()

    def unanswered(self, sent_at: float) -> None:
        """A call sent at `sent_at` was not answered in time."""
        if self._last_received_at < sent_at:
            silent = time.monotonic() - self._last_received_at
            self._lose(ConnectionError(f"Connection timed out: no data received for {silent:.0f} s."), "at-once")

    def socket_opened(self) -> None:
        self._starting = asyncio.ensure_future(self._begin())

    def socket_received(self, data: str | bytes) -> None:
        if self._is_over:
            return
        self._last_received_at = time.monotonic()
        message = read_rpc_message(data)
        if message is None:
            self._lose(ConnectionError("The gateway sent invalid JSON."), "soon")
            return
        id = message.get("id")
        authentication = self._authentications.pop(id, None) if isinstance(id, str) else None
        if authentication is None:
            self._received(message)
        elif not authentication.done():
            if "error" in message:
                authentication.set_exception(error_of(message["error"], "authenticate"))
            else:
                authentication.set_result(None)

    def socket_closed(self, code: int, reason: str) -> None:
        self._lose(self._describe_close(code, reason), reconnect_after(code))

    async def _begin(self) -> None:
        if self._token is not None:
            self._owner.authenticating()
            try:
                await self.authenticate(self._token)
            except ConfigError as error:
                self._lose(error, "soon" if error.retryable else "never", error.retry_after or 0.0)
            except ConnectionLostError as error:
                self._lose(error, "soon")
        # A listener may have closed the connection.
        if self._is_over:
            return
        self._is_open = True
        self._last_received_at = time.monotonic()
        self._listen()
        self._owner.opened()

    def _listen(self) -> None:
        """Sends a probe once nothing was received for a heartbeat interval."""
        self._timer.cancel()
        silent = time.monotonic() - self._last_received_at
        if silent >= INTERVAL:
            self._probe()
        else:
            self._timer = asyncio.get_running_loop().call_later(INTERVAL - silent, self._listen)

    def _probe(self) -> None:
        self._timer.cancel()
        call = self._next_probe()
        loop = asyncio.get_running_loop()
        if call is None:
            self._timer = loop.call_later(INTERVAL, self._listen)
            return
        self.send(call_text(PROBE_ID, *call))
        self._timer = loop.call_later(self._options.silence_grace, self._probed, time.monotonic())

    def _probed(self, asked_at: float) -> None:
        self.unanswered(asked_at)
        if not self._is_over:
            self._listen()
