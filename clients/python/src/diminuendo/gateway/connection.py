"""One connection to the gateway."""

import asyncio
import json
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from .._generated.gateway.sockets import PROTOCOL_VERSION, SUBPROTOCOL_PREFIX
from .._link import ConnectionOwner
from .._reconnect import Reconnect, reconnect_after
from .._rpc_message import read_rpc_message
from .._socket_connection import SocketConnection, SocketOptions
from .._web_socket import WebSocket, owner_key_headers
from ..errors import GatewayError, VersionMismatchError
from .pacer import Pacer

HANDSHAKE_REF = "authenticate"
"""`ref` of the handshake's message. Those of calls are numbers."""

_ROOM_TOKEN_PREFIX = "dimrt."

_EXPIRED = "The token has expired."
"""Reason in the close frame that distinguishes an expired token from a revoked one."""


@dataclass(frozen=True)
class ConnectionOptions(SocketOptions):
    is_renewable: bool
    """Whether the next connection gets a fresh token."""


class Connection(SocketConnection):
    """A WebSocket connection to the gateway, including its handshake and liveness checks."""

    def __init__(
        self,
        options: ConnectionOptions,
        token: str | None,
        owner: ConnectionOwner,
        received: Callable[[Mapping[str, Any], int], None],
        is_awaited: Callable[[], bool],
    ) -> None:
        socket = WebSocket(options.url, self, subprotocols=[f"{SUBPROTOCOL_PREFIX}{PROTOCOL_VERSION}"], headers=owner_key_headers(token))
        super().__init__(socket, options, owner, is_awaited)
        self.pacer = Pacer()
        """Limits the rate of messages sent on this connection."""
        self._is_renewable = options.is_renewable
        self._token = token
        self._is_visitor = token is not None and token.startswith(_ROOM_TOKEN_PREFIX)
        self._received = received
        self._silence: float | None = None
        self._close_error: GatewayError | None = None
        """The error that the gateway sent before the close frame."""
        self._shutdown_delay = 0.0

    def ask(self) -> None:
        # If the rate limit is reached, the responses to earlier messages serve the same purpose.
        if self.pacer.admit(time.monotonic()) == 0:
            self._socket.send('{"type":"ping"}')

    def socket_opened(self) -> None:
        """Nothing to do: the gateway sends the first message."""

    def socket_received(self, data: str | bytes) -> None:
        if self._is_over:
            return
        self._last_received_at = time.monotonic()
        event = read_rpc_message(data) if isinstance(data, str) else None
        if event is None:
            self._lose(ConnectionError("The gateway sent invalid JSON."), "soon")
            return
        # In dev mode, the gateway greets a visitor as its member.
        if self._is_visitor and event.get("type") == "authenticated" and "ref" not in event:
            return
        self._take(event)
        # Handling the event may have closed the connection.
        if not self._is_over:
            self._received(event, len(data))
        if event.get("type") == "authenticated" and not self._is_open and not self._is_over:
            self._opened()

    def socket_closed(self, code: int, reason: str) -> None:
        reconnect: Reconnect = "at-once" if reason == _EXPIRED and self._is_visitor and self._is_renewable else reconnect_after(code)
        meant = None if reconnect == "soon" else self._close_error
        self._lose(meant or self._describe_close(code, reason), reconnect, self._shutdown_delay)

    def _take(self, event: Mapping[str, Any]) -> None:
        kind = event.get("type")
        if kind == "welcome":
            if event.get("protocolVersion") != PROTOCOL_VERSION:
                self._mismatch(event.get("supportedVersions") or [])
            elif event.get("requiresAuth") or self._is_visitor:
                self._authenticate()
        elif kind == "connected":
            self._silence = event["heartbeatIntervalMs"] / 1000 + self._options.silence_grace
        elif kind == "error":
            if not self._is_open:
                self._rejected(GatewayError(event))
            elif event.get("ref") is None:
                self._close_error = GatewayError(event)
        elif kind == "server_shutdown":
            self._shutdown_delay = event["reconnectAfterMs"] / 1000

    def _authenticate(self) -> None:
        if self._token is None:
            message = "The gateway requires a token. Set the `token` option."
            self._lose(GatewayError({"code": "UNAUTHENTICATED", "message": message}), "never")
            return
        self._owner.authenticating()
        # A listener may have closed the connection.
        if self._is_over:
            return
        self.pacer.admit(time.monotonic())
        self.send(json.dumps({"type": "authenticate", "ref": HANDSHAKE_REF, "token": self._token}))

    def _opened(self) -> None:
        self._is_open = True
        self._timer.cancel()
        if self._silence is not None:
            self._listen(self._silence)
        self._owner.opened()

    def _rejected(self, error: GatewayError) -> None:
        self._lose(error, "soon" if error.retryable else "never", error.retry_after or 0.0)

    def _mismatch(self, supported_versions: list[int]) -> None:
        spoken = ", ".join(map(str, supported_versions))
        message = f"The gateway supports protocol version {spoken}, this client uses version {PROTOCOL_VERSION}."
        self._lose(VersionMismatchError(message, supported_versions), "never")

    def _listen(self, silence: float) -> None:
        silent = time.monotonic() - self._last_received_at
        if silent < silence:
            self._timer = asyncio.get_running_loop().call_later(silence - silent, self._listen, silence)
        else:
            self._lose(ConnectionError(f"Connection timed out: no data received for {silence:g} s."), "at-once")
