"""The sessions that a client has joined."""

from collections.abc import Mapping
from typing import Any

from .session import JoinedSession
from .session_cursor import is_durable


class JoinedSessions:
    """The sessions joined by a client. A session may be joined more than once."""

    def __init__(self) -> None:
        self._by_id: dict[str, list[JoinedSession]] = {}

    def add(self, session: JoinedSession) -> None:
        self._by_id.setdefault(session.id, []).append(session)

    def remove(self, session: JoinedSession) -> bool:
        """Removes a handle. Returns whether it was the session's last one."""
        sessions = self._by_id.get(session.id)
        if sessions is None:
            return False
        if session in sessions:
            sessions.remove(session)
        if sessions:
            return False
        del self._by_id[session.id]
        return True

    def receive(self, event: Mapping[str, Any], size: int) -> bool:
        """Passes an event to the handles of its session. Returns False if all of them have received it already, or will receive it
        again.
        """
        if event.get("type") == "state_snapshot":
            self._joined(event["session"]["id"], event["replayFrom"])
        sessions = self._by_id.get(event.get("sessionId", ""))
        if sessions is None:
            return True
        is_new = not is_durable(event)
        for session in list(sessions):
            is_new = session.receive(event, size) or is_new
        return is_new

    def connected(self) -> None:
        """A new connection is open: rejoins all sessions."""
        for session in self._all():
            session.rejoin()

    def left(self, session_id: str) -> None:
        """The connection has left a session: handles that remain join it again."""
        for session in list(self._by_id.get(session_id, ())):
            session.rejoin()

    def disconnected(self) -> None:
        for session in self._all():
            session.disconnected()

    def end(self, error: Exception | None) -> None:
        """Ends all sessions. `error` is the reason; None if the caller closed the client."""
        sessions = self._all()
        self._by_id.clear()
        for session in sessions:
            session.end(error)

    def _joined(self, session_id: str, replay_from: int) -> None:
        """A `join_session` was answered. The gateway has one replay per session and connection, which now starts at `replay_from`.
        If that omits events of another reader, the reader that is furthest behind joins again for all.
        """
        behind = [session for session in self._by_id.get(session_id, ()) if session.misses(replay_from)]
        if behind:
            min(behind, key=lambda session: session.received).rejoin()

    def _all(self) -> list[JoinedSession]:
        return [session for sessions in self._by_id.values() for session in sessions]
