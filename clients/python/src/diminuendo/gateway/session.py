"""Joined sessions."""

import asyncio
import secrets
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Literal, Protocol

from .._generated.gateway.calls import MessageType
from .._generated.gateway.types import Ack, Attachment, DurableEvent, StateSnapshot
from .._listeners import Listener
from ..errors import (
    ClosedError,
    ConnectionLostError,
    DiminuendoError,
    GatewayError,
    RequestTimeoutError,
    SessionEndedError,
    SessionResetError,
)
from .event_memory import EventMemory
from .log_loop import LogLoop
from .past_turn import LogReader, find_turn
from .session_cursor import Cursor, is_durable, place_of
from .session_log import Ended, SessionItem, SessionLog
from .session_stream import SessionStream
from .turn import FollowedTurn, Turn

PAGE_EVENTS = 1000
"""Maximum number of events read by one request."""


class SessionClient(LogReader, Protocol):
    """The client as used by a joined session."""

    @property
    def event_memory(self) -> EventMemory: ...

    def send(
        self,
        type: MessageType,
        fields: Mapping[str, Any],
        *,
        is_repeatable: bool | None = None,
        is_urgent: bool = False,
        on_reply: Callable[[Any], None] | None = None,
    ) -> asyncio.Future[Any]: ...

    def retry_delay(self, attempt: int) -> float:
        """Returns the delay before the next attempt to rejoin, in seconds."""
        ...

    def forget(self, session: JoinedSession) -> bool:
        """Removes an ended session. Returns whether no other handle of the session remains."""
        ...


class JoinedSession:
    """A joined session. It is rejoined after every reconnect at its last position: listeners and loops receive every event exactly
    once and in order, including events that arrived before they were started.
    """

    def __init__(self, client: SessionClient, snapshot: StateSnapshot) -> None:
        self.id: str = snapshot["session"]["id"]
        self._client = client
        self._turns: list[FollowedTurn] = []
        self._snapshot = snapshot
        self._received = snapshot["replayFrom"] - 1
        """`seq` of the last event received; the cursor may be behind it."""
        self._cursor = Cursor(self._received, snapshot["epoch"])
        self._log = SessionLog(client.event_memory, self._read_page, self._received)
        self._stream = SessionStream(self._log, self._log.position, self._delivered)
        self._is_joined = True
        """False while a join request is pending. Events received meanwhile are ignored, as the replay repeats them."""
        self._is_ended = False
        self._has_run = False
        """Whether a turn was run through this object."""
        self._attempt = 0
        """Number of the current join request. Responses to older ones are ignored."""
        self._failures = 0
        self._retry: asyncio.TimerHandle | None = None
        if snapshot["resume"] == "reset":
            self._log.replace({"type": "reset", "snapshot": snapshot})

    @property
    def received(self) -> int:
        """For the client: `seq` of the last event received."""
        return self._received

    @property
    def snapshot(self) -> StateSnapshot:
        """State of the session when it was last joined."""
        return self._snapshot

    @property
    def cursor(self) -> Cursor:
        """The position after the last event delivered to a loop or listener. Read it while processing the event. `client.join(id,
        cursor)` resumes there, also in another process.
        """
        return self._cursor

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener for events of a type: those of the gateway, `reset`, and `ended`. Returns a function that removes it."""
        return self._stream.on(type, listener)

    def events(self) -> LogLoop:
        """Returns a loop over all events since the join that no earlier loop has read, and all later ones. A loop may start late,
        and the next one continues where the last one was left.

        It ends when the session is left or deleted. It raises if the session cannot be rejoined, or if the gateway closes the
        client. The client keeps a limited number of events in memory and reads older ones again from the gateway.
        """
        return self._stream.loop()

    async def run_turn(
        self,
        text: str,
        *,
        client_turn_id: str | None = None,
        when_busy: Literal["reject", "queue", "interrupt"] | None = None,
        attachments: Sequence[Attachment] | None = None,
    ) -> Turn:
        """Runs a turn. Returns when the gateway accepts it. The request is resent if the connection is lost before.

        Raises GatewayError, for example TURN_IN_PROGRESS.
        """
        if self._is_ended:
            raise _gone()
        turn = FollowedTurn(client_turn_id or new_turn_id(), self._log)
        self._has_run = True
        self._turns.append(turn)
        fields: dict[str, Any] = {"sessionId": self.id, "text": text, "clientTurnId": turn.client_turn_id}
        if when_busy is not None:
            fields["whenBusy"] = when_busy
        if attachments is not None:
            fields["attachments"] = attachments
        is_named = client_turn_id is not None
        try:
            await self._client.send("run_turn", fields, is_repeatable=True, on_reply=lambda ack: self._accepted(turn, ack, is_named))
        except BaseException:
            if turn in self._turns:
                self._turns.remove(turn)
            raise
        return turn

    async def stop(self) -> Ack:
        """Stops the running turn."""
        reply: Ack = await self._client.send("stop_turn", {"sessionId": self.id})
        return reply

    async def steer(self, content: str) -> Ack:
        """Sends guidance to the running turn."""
        reply: Ack = await self._client.send("steer", {"sessionId": self.id, "content": content})
        return reply

    async def answer(
        self,
        request_id: str,
        *,
        answers: Mapping[str, Any] | None = None,
        option_id: str | None = None,
        dismissed: bool | None = None,
    ) -> Ack:
        """Answers a question or a permission request."""
        given = {"answers": answers, "optionId": option_id, "dismissed": dismissed}
        fields = {name: value for name, value in given.items() if value is not None}
        reply: Ack = await self._client.send("answer_question", {**fields, "sessionId": self.id, "requestId": request_id})
        return reply

    async def leave(self) -> None:
        """Leaves the session. Its loops end, and its listeners receive no further events."""
        if self._is_ended:
            return
        self.end(None)
        if not self._client.forget(self):
            return
        try:
            await self._client.send("leave_session", {"sessionId": self.id}, is_repeatable=False)
        except DiminuendoError:
            # A lost connection has left all sessions, and this one is not rejoined.
            return

    def rejoin(self) -> None:
        """For the client: joins the session again, at its last position."""
        self._failures = 0
        self._join()

    def misses(self, replay_from: int) -> bool:
        """For the client: whether a replay from this `seq` would omit events."""
        return self._is_joined and self._received + 1 < replay_from

    def disconnected(self) -> None:
        """For the client: the connection was lost. Events are ignored until the session is joined again."""
        self._attempt += 1
        self._is_joined = False
        self._cancel_retry()

    def receive(self, event: Mapping[str, Any], size: int) -> bool:
        """For the client: handles an event of this session. Returns False if it was received already, or will be received again."""
        notice: Any = event
        kind = event.get("type")
        if kind == "session_deleted":
            self._stream.notify(notice)
            self.end(None)
            self._client.forget(self)
        if not self._is_joined:
            return False
        if is_durable(event):
            return self._receive_durable(notice, size)
        if kind == "session_synced":
            self._failures = 0
            self._stream.notify(notice)
        if kind == "turn_queued":
            self._stream.notify(notice)
        if _is_broken_replay(event):
            self.disconnected()
            self._rejected(GatewayError(event))
        return True

    def end(self, error: Exception | None) -> None:
        """For the client: ends the session."""
        if self._is_ended:
            return
        self._is_ended = True
        self.disconnected()
        for turn in self._turns:
            turn.fail(_gone() if error is None else error)
        self._turns.clear()
        self._stream.end(Ended(error))

    def _receive_durable(self, event: Any, size: int) -> bool:
        place = place_of(event["seq"], self._received)
        # The gateway sends no gaps, but another join of the same session on this connection may have moved the replay.
        if place == "gap":
            self._join()
        if place != "next":
            return False
        self._received = event["seq"]
        if "turnId" in event:
            for turn in list(self._turns):
                turn.take(event)
                if turn.is_over:
                    self._turns.remove(turn)
        self._log.append(event, size)
        if self._has_run and not self._stream.has_readers:
            # A caller that only follows turns receives the event through them.
            self._delivered(event)
        self._stream.emit()
        return True

    async def _read_page(self, after_seq: int) -> Sequence[DurableEvent]:
        """Reads events again that were dropped from memory."""
        failures = 0
        while True:
            attempt = self._attempt
            try:
                page = await self._client.get_events(session_id=self.id, after_seq=after_seq, limit=PAGE_EVENTS)
            except RequestTimeoutError:
                if self._is_ended:
                    raise
            except GatewayError as error:
                if not error.retryable:
                    raise
                await asyncio.sleep(max(error.retry_after or 0.0, self._client.retry_delay(failures)))
                failures += 1
            else:
                # Events read while the session is joined again may belong to another log.
                return page["events"] if attempt == self._attempt and (self._is_joined or self._is_ended) else []

    def _delivered(self, item: SessionItem) -> None:
        if item["type"] == "reset":
            self._cursor = Cursor(0, item["snapshot"]["epoch"])
        else:
            self._cursor = Cursor(item["seq"], self._cursor.epoch)

    def _accepted(self, turn: FollowedTurn, ack: Ack, is_named: bool) -> None:
        turn.accepted(ack)
        if ack.get("duplicate") and is_named and not turn.has_started:
            # The turn may have started before the join.
            turn.look_for(find_turn(self._client, self.id, turn.id))

    def _join(self) -> None:
        self._attempt += 1
        attempt = self._attempt
        self._is_joined = False
        self._cancel_retry()

        def follow(snapshot: StateSnapshot) -> None:
            if attempt == self._attempt:
                self._follow(snapshot)

        def settled(answer: asyncio.Future[Any]) -> None:
            error = None if answer.cancelled() else answer.exception()
            if isinstance(error, Exception) and attempt == self._attempt:
                self._rejected(error)

        fields = {"sessionId": self.id, "afterSeq": self._received, "epoch": self._snapshot["epoch"]}
        self._client.send("join_session", fields, is_repeatable=False, is_urgent=True, on_reply=follow).add_done_callback(settled)

    def _follow(self, snapshot: StateSnapshot) -> None:
        self._is_joined = True
        self._snapshot = snapshot
        self._received = snapshot["replayFrom"] - 1
        if snapshot["resume"] != "reset":
            return
        # Only accepted turns belong to the old log. Others are sent again after the join request, and run in the new log.
        for turn in [turn for turn in self._turns if turn.is_accepted]:
            turn.fail(SessionResetError("The session's log was replaced while the turn ran."))
            self._turns.remove(turn)
        self._log.replace({"type": "reset", "snapshot": snapshot})
        self._stream.emit()

    def _rejected(self, error: Exception) -> None:
        # The session is rejoined on the next connection. Closing the client ends its sessions.
        if isinstance(error, ConnectionLostError | ClosedError):
            return
        if isinstance(error, GatewayError) and not error.retryable:
            self.end(error)
            self._client.forget(self)
            return
        retry_after = (error.retry_after or 0.0) if isinstance(error, GatewayError) else 0.0
        delay = max(retry_after, self._client.retry_delay(self._failures))
        self._failures += 1
        self._retry = asyncio.get_running_loop().call_later(delay, self._join)

    def _cancel_retry(self) -> None:
        if self._retry is not None:
            self._retry.cancel()
            self._retry = None


def new_turn_id() -> str:
    """Returns a random ID for a turn."""
    return secrets.token_hex(16)


def _gone() -> SessionEndedError:
    return SessionEndedError("The session was left or deleted.")


def _is_broken_replay(event: Mapping[str, Any]) -> bool:
    """Whether the gateway aborted a replay. It has then left the session."""
    return event.get("type") == "error" and event.get("messageType") == "join_session" and event.get("ref") is None
