"""Activity of all sessions of a tenant."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from types import MappingProxyType, TracebackType
from typing import Any, Self

from .._generated.gateway.types import Session, SessionActivity
from .._link import StateChange
from ..errors import DiminuendoError, GatewayError
from .client import GatewayClient


class ActivityWatch:
    """The sessions of the tenant that are at work or were updated recently, by ID, with what they wait for. Stays up to date, also
    across reconnects, without joining the sessions. `client.answer_question` answers a request.

    Use it as a context manager, or call `close` at the end. If the gateway rejects or ends the subscription, the exception handler of
    the event loop gets a `GatewayError`, and the next connection subscribes again.
    """

    def __init__(self, client: GatewayClient, *, recent: int | None = None) -> None:
        """Starts to watch. A client that is not connected starts when it is.

        - recent: Number of most recently updated sessions to include beside those at work; see `watch_sessions`.
        """
        self._client = client
        self._recent = recent
        self._sessions: dict[str, SessionActivity] = {}
        self._incoming: dict[str, SessionActivity] | None = None
        """The current state while the gateway is sending it; otherwise None."""
        self._running: set[asyncio.Task[None]] = set()
        self._change = asyncio.Event()
        """Set at the next change, and then replaced."""
        self._ends = [
            client.on("state", self._state_changed),
            client.on("session_activity", self._set),
            client.on("activity_synced", self._synced),
            client.on("error", self._failed),
            client.on("session_created", self._renew),
            client.on("session_updated", self._renew),
            client.on("session_unarchived", self._renew),
            client.on("session_archived", lambda event: self._remove(event["session"]["id"])),
            client.on("session_deleted", lambda event: self._remove(event["sessionId"])),
        ]
        if client.state == "open":
            self._start()

    @property
    def sessions(self) -> Mapping[str, SessionActivity]:
        """The sessions by ID."""
        return MappingProxyType(self._sessions)

    async def changed(self) -> None:
        """Returns at the next change of the sessions, and when they are first known."""
        await self._change.wait()

    async def close(self) -> None:
        """Ends the subscription."""
        for end in self._ends:
            end()
        if self._client.state == "open":
            await self._send(self._client.unwatch_sessions)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.close()

    def _state_changed(self, change: StateChange) -> None:
        if change.state == "open":
            self._start()

    def _failed(self, error: Any) -> None:
        """Handles an error that follows the reply, while the gateway reads the current state. It has ended the subscription."""
        if error.get("messageType") != "watch_sessions" or error.get("ref") is not None:
            return
        if error["code"] != "OWNER_UNAVAILABLE":
            raise GatewayError(error)
        # The gateway has already waited for a takeover, so no delay is needed.
        self._start()

    def _start(self) -> None:
        self._incoming = {}
        fields = {} if self._recent is None else {"recent": self._recent}
        task = asyncio.ensure_future(self._send(lambda: self._client.request("watch_sessions", fields)))
        self._running.add(task)
        task.add_done_callback(self._running.discard)

    async def _send(self, request: Callable[[], Awaitable[Any]]) -> None:
        try:
            await request()
        except DiminuendoError:
            # A lost connection has ended the subscription. It is renewed on the next one.
            if self._client.state == "open":
                raise

    def _set(self, activity: SessionActivity) -> None:
        if activity["session"]["archived"]:
            self._remove(activity["session"]["id"])
            return
        target = self._sessions if self._incoming is None else self._incoming
        target[activity["session"]["id"]] = activity
        if self._incoming is None:
            self._changed()

    def _renew(self, event: Any) -> None:
        session: Session = event["session"]
        known = (self._sessions if self._incoming is None else self._incoming).get(session["id"])
        self._set(_idle(session) if known is None else {**known, "session": session})

    def _remove(self, session_id: str) -> None:
        if self._incoming is not None:
            self._incoming.pop(session_id, None)
        if self._sessions.pop(session_id, None) is not None:
            self._changed()

    def _synced(self, _: Any) -> None:
        if self._incoming is None:
            return
        self._sessions, self._incoming = self._incoming, None
        self._changed()

    def _changed(self) -> None:
        self._change.set()
        self._change = asyncio.Event()


def _idle(session: Session) -> SessionActivity:
    return {
        "type": "session_activity",
        "session": session,
        "activeTurn": None,
        "pendingRequests": [],
        "pendingCount": 0,
        "queuedTurns": 0,
    }
