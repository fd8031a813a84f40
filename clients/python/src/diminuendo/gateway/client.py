"""Client of the gateway's WebSocket."""

import asyncio
import random
from collections.abc import Callable, Mapping
from types import TracebackType
from typing import Any, Self

from .._generated.gateway.calls import MessageType
from .._generated.gateway.gateway_methods import GatewayMethods
from .._generated.gateway.sockets import WS_PATH
from .._generated.gateway.types import StateSnapshot
from .._link import ClientState, ConnectionOwner, Link, StateChange
from .._listeners import Listener, Listeners
from .._reconnect import Backoff, backoff
from .._response_watch import SilenceLimits
from .._token import TokenRenewal, TokenSource
from .._url import web_socket_url
from .._web_socket import farewells
from ..errors import ClosedError
from .connection import Connection, ConnectionOptions
from .event_memory import EventMemory
from .joined_sessions import JoinedSessions
from .pending_calls import PendingCalls
from .session import JoinedSession, new_turn_id
from .session_cursor import Cursor


class GatewayClient(GatewayMethods):
    """A client of the gateway over WebSocket. It reconnects automatically and keeps sessions joined.

    It has a method for each message of the protocol. `on` receives events as they arrive; use `join` to follow a session without
    gaps, including across reconnects.
    """

    def __init__(
        self,
        url: str,
        *,
        token: TokenSource | None = None,
        request_timeout: float = 30.0,
        handshake_timeout: float = 10.0,
        probe_after: float = 5.0,
        silence_grace: float = 5.0,
        reconnect: Backoff | None = None,
        max_queued_calls: int = 1000,
        max_kept_event_bytes: int = 8 * 1024 * 1024,
    ) -> None:
        """Creates a client without connecting it; call `connect`. All times are in seconds.

        - url: URL of the gateway, for example `https://gateway.example`.
        - token: Bearer token, if the gateway requires one. A function is called for every connection and before a token expires.
        - request_timeout: Time limit for a call, including the wait for a connection.
        - handshake_timeout: Time limit for the token function, and for opening a connection.
        - probe_after: Time that a call waits without receiving anything before the client pings the gateway; `math.inf` disables
          the ping. If the gateway does not answer within `silence_grace`, the client reconnects and repeats the calls that are safe
          to repeat.
        - silence_grace: Maximum delay of a heartbeat or of the response to a ping before a connection is considered dead. For pings
          it doubles with each consecutive dead connection.
        - reconnect: Delays between attempts to connect.
        - max_queued_calls: Maximum number of calls that wait for a connection. Further calls fail with QueueFullError.
        - max_kept_event_bytes: Maximum size of the events that all sessions keep in memory for late or slow loops, as JSON. Older
          events are read again from the gateway.

        Raises ValueError if `url` is invalid.
        """
        options = ConnectionOptions(
            web_socket_url(url, WS_PATH), handshake_timeout, silence_grace, SilenceLimits(probe_after, silence_grace), callable(token)
        )
        self._backoff = reconnect or Backoff()
        self._calls = PendingCalls(request_timeout, max_queued_calls)
        self._sessions = JoinedSessions()
        self._event_memory = EventMemory(max_kept_event_bytes)
        self._listeners = Listeners()
        self._renewal = TokenRenewal(token, lambda fresh: self.authenticate(token=fresh))

        def connect(token: str | None, owner: ConnectionOwner) -> Connection:
            return Connection(options, token, owner, self._receive, lambda: self._calls.is_awaited)

        self._link: Link[Connection] = Link(self, connect, token, self._backoff, handshake_timeout, request_timeout)

    @property
    def state(self) -> ClientState:
        return self._link.state

    @property
    def event_memory(self) -> EventMemory:
        """For sessions: the limit of their events in memory."""
        return self._event_memory

    async def connect(self) -> None:
        """Connects, and reconnects whenever the connection is lost, until `close` is called or the gateway rejects the client
        permanently. Returns when the client is connected. It retries while the gateway is unreachable; `state` events report the
        attempts.

        Raises ClosedError with the reason as its `__cause__`.
        """
        await self._link.open()

    async def close(self) -> None:
        """Closes the client. Pending calls fail with ClosedError, and joined sessions end. `connect` reopens it."""
        self._link.close(None)
        await farewells()

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener for events of a type. The client itself emits `state`, with a StateChange. Returns a function that
        removes the listener.
        """
        return self._listeners.on(type, listener)

    async def join(self, session_id: str, cursor: Cursor | None = None) -> JoinedSession:
        """Joins a session. Replays all events after the cursor; without a cursor, delivers only new events.

        Raises GatewayError: SESSION_NOT_FOUND, FORBIDDEN.
        """
        joined: list[JoinedSession] = []
        fields: dict[str, Any] = {"sessionId": session_id}
        if cursor is not None:
            fields["afterSeq"] = cursor.after_seq
            if cursor.epoch:
                fields["epoch"] = cursor.epoch

        def reply(snapshot: StateSnapshot) -> None:
            session = JoinedSession(self, snapshot)
            self._sessions.add(session)
            joined.append(session)

        await self.send("join_session", fields, on_reply=reply)
        return joined[0]

    async def request(self, type: MessageType, fields: Mapping[str, Any]) -> Any:
        """Sends a message and returns its reply. Adds a `clientTurnId` to `run_turn`, so that it can be retried safely."""
        if type != "run_turn":
            return await self.send(type, fields)
        given = fields.get("clientTurnId")
        return await self.send(type, {**fields, "clientTurnId": new_turn_id() if given is None else given}, is_repeatable=True)

    def send(
        self,
        type: MessageType,
        fields: Mapping[str, Any],
        *,
        is_repeatable: bool | None = None,
        is_urgent: bool = False,
        is_droppable: bool = False,
        is_held: Callable[[], bool] | None = None,
        on_reply: Callable[[Any], None] | None = None,
    ) -> asyncio.Future[Any]:
        """Sends a message as soon as possible. Prefer `request`."""
        if self.state == "closed":
            rejected: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
            rejected.set_exception(ClosedError("The client is closed. Call connect()."))
            return rejected
        return self._calls.add(
            type, fields, is_repeatable=is_repeatable, is_urgent=is_urgent, is_droppable=is_droppable, is_held=is_held, on_reply=on_reply
        )

    def send_waiting(self) -> None:
        """For joined rooms: sends the calls that are no longer held."""
        self._calls.send_waiting()

    def retry_delay(self, attempt: int) -> float:
        """For sessions and rooms: returns the delay before the next attempt to rejoin."""
        return backoff(attempt, self._backoff, random.random())

    def forget(self, session: JoinedSession) -> bool:
        """For sessions: removes an ended session."""
        return self._sessions.remove(session)

    def link_changed(self, change: StateChange) -> None:
        if change.error is not None:
            self._calls.obstacle = change.error
        self._listeners.emit("state", change)

    def link_is_observed(self) -> bool:
        return self._listeners.has("state")

    def link_connected(self, connection: Connection, token: str | None) -> None:
        # Sessions first, so that their join requests are sent before the waiting calls.
        self._sessions.connected()
        self._calls.connected(connection.send, connection.pacer)
        self._renewal.start(token)

    def link_disconnected(self) -> None:
        self._renewal.stop()
        self._calls.disconnected()
        self._sessions.disconnected()

    def link_closed(self, reason: ClosedError) -> None:
        self._renewal.stop()
        self._calls.fail(reason)
        self._sessions.end(None if reason.__cause__ is None else reason)

    async def __aenter__(self) -> Self:
        try:
            await self.connect()
        except BaseException:
            # `__aexit__` is not called if entering fails.
            await self.close()
            raise
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.close()

    def _receive(self, event: Mapping[str, Any], size: int) -> None:
        if event.get("type") == "authenticated":
            self._renewal.authenticated(event.get("expiresInMs"))
        # Settle the call first, so that a session joined by this reply receives all later events.
        self._calls.receive(event)
        if self._sessions.receive(event, size):
            self._listeners.emit(str(event.get("type")), event)
        if event.get("type") == "ack" and event.get("messageType") == "leave_session" and "sessionId" in event:
            self._sessions.left(event["sessionId"])
