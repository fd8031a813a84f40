"""The common part of connections to the gateway."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

from websockets.http11 import Response

from ._failed_upgrade import failed_upgrade
from ._link import ConnectionOwner
from ._reconnect import Disconnect, Reconnect
from ._response_watch import ResponseWatch, SilenceLimits, WatchedConnection
from ._web_socket import WebSocket


@dataclass(frozen=True)
class SocketOptions:
    url: str
    handshake_timeout: float
    """Time limit for opening the connection, in seconds."""
    silence_grace: float
    """Maximum delay of a heartbeat, or of the response to a probe, before the connection is considered dead, in seconds."""
    silence_limits: SilenceLimits


class SocketConnection(WatchedConnection):
    """A WebSocket that reports its loss once. A subclass adds the handshake, the messages and the heartbeat of its protocol."""

    def __init__(self, socket: WebSocket, options: SocketOptions, owner: ConnectionOwner, is_awaited: Callable[[], bool]) -> None:
        """`is_awaited` returns whether a call is waiting for its response."""
        self._socket = socket
        self._options = options
        self._owner = owner
        self._is_awaited = is_awaited
        self._is_open = False
        self._is_over = False
        self._last_received_at = 0.0
        self._timer = asyncio.get_running_loop().call_later(options.handshake_timeout, self._handshake_is_late)
        """Timer of the handshake, then of the liveness checks."""
        self._watch = ResponseWatch(self, options.silence_limits)

    @property
    def last_data(self) -> float:
        return self._socket.last_data

    def send(self, text: str) -> None:
        self._socket.send(text)
        if self._is_open:
            self._watch.sent(len(text))

    def is_awaited(self) -> bool:
        return self._is_awaited()

    def died(self, error: Exception) -> None:
        self._lose(error, "at-once")

    def close(self) -> None:
        self._is_over = True
        self._timer.cancel()
        self._watch.stop()
        self._socket.close()

    def socket_rejected(self, problem: str, response: Response | None) -> None:
        if not self._is_over:
            self.close()
            self._owner.lost(failed_upgrade(problem, response))

    def _handshake_is_late(self) -> None:
        self._lose(ConnectionError(f"The connection was not established within {self._options.handshake_timeout:g} s."), "soon")

    def _lose(self, error: Exception, reconnect: Reconnect, retry_after: float = 0.0) -> None:
        if self._is_over:
            return
        self.close()
        self._owner.lost(Disconnect(error, reconnect, retry_after))

    def _describe_close(self, code: int, reason: str) -> ConnectionError:
        if self._is_open:
            return ConnectionError(f"The connection was closed ({code}{f': {reason}' if reason else ''}).")
        return ConnectionError(f"The gateway cannot be reached ({code}).")
