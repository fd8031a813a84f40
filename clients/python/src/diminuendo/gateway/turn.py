"""Turns and their events."""

import asyncio
from collections.abc import AsyncIterator, Awaitable
from typing import Any, NoReturn, TypeGuard

from .._generated.gateway.calls import TurnEvent
from .._generated.gateway.types import Ack, TurnComplete, TurnError, TurnStopped
from ..errors import SessionEndedError
from .log_loop import LogLoop
from .session_log import Position, SessionLog

type TurnEnd = TurnComplete | TurnStopped | TurnError
"""The last event of a turn."""


class Turn:
    """An accepted turn. Iterating over it yields its events from `turn_started` to the last one, each exactly once, even if the
    iteration starts late or the connection is lost.
    """

    def __init__(self, client_turn_id: str, log: SessionLog) -> None:
        self.client_turn_id = client_turn_id
        """The client's ID of the turn. Running a turn with the same ID again returns this one."""
        self._log = log
        self._start: Position = log.position
        """A position before its first event."""
        self._found: asyncio.Future[None] | None = None
        """Completed when `_start` is known. None if the turn started after the join."""
        self._ended: asyncio.Future[TurnEnd] = asyncio.get_running_loop().create_future()
        # Callers need not await the end of a turn.
        self._ended.add_done_callback(lambda ended: ended.cancelled() or ended.exception())
        self._ack: Ack | None = None
        self._id: str | None = None

    @property
    def id(self) -> str:
        return self._id or ""

    @property
    def ack(self) -> Ack:
        """The gateway's reply. It says whether the turn is queued or was already known."""
        if self._ack is None:
            raise RuntimeError("The turn has not been accepted yet.")
        return self._ack

    async def ended(self) -> TurnEnd:
        """Returns the turn's last event, whether it completed, was stopped or failed.

        Raises an error if the end can no longer be determined: SessionEndedError, SessionResetError, or the error that ended the
        session.
        """
        return await asyncio.shield(self._ended)

    def __aiter__(self) -> AsyncIterator[TurnEvent]:
        return TurnLoop(self, self._log)

    async def _position(self) -> Position:
        if self._found is not None:
            await asyncio.shield(self._found)
        return self._start

    def _failure(self) -> BaseException | None:
        """The reason why the turn's end cannot be determined; None if there is none."""
        return self._ended.exception() if self._ended.done() else None


class FollowedTurn(Turn):
    """A turn whose events arrive in a session's log."""

    def __init__(self, client_turn_id: str, log: SessionLog) -> None:
        super().__init__(client_turn_id, log)
        self._has_started = False
        self._looking: asyncio.Task[None] | None = None

    @property
    def is_accepted(self) -> bool:
        return self._ack is not None

    @property
    def has_started(self) -> bool:
        """Whether its first event was received."""
        return self._has_started

    @property
    def is_over(self) -> bool:
        return self._ended.done()

    def accepted(self, ack: Ack) -> None:
        self._ack = ack
        self._id = ack.get("turnId")

    def take(self, event: TurnEvent) -> None:
        """Handles an event of the session before it is added to the log. Events of other turns are ignored."""
        turn_id: Any = event.get("turnId")
        if event["type"] == "turn_started" and event.get("clientTurnId") == self.client_turn_id:
            self._id = turn_id
        if self.is_over or turn_id is None or turn_id != self._id:
            return
        if not self._has_started:
            self._has_started = True
            self._start = self._log.position
        if _is_end(event):
            self._ended.set_result(event)

    def look_for(self, first_seq: Awaitable[int | None]) -> None:
        """Sets the start of a turn that may have started before the join. `first_seq` is the `seq` of its first event; None if it
        has not started.
        """
        self._has_started = True
        self._found = asyncio.get_running_loop().create_future()
        self._looking = asyncio.ensure_future(self._look_for(first_seq, self._found))

    def fail(self, error: Exception) -> None:
        if not self._ended.done():
            self._ended.set_exception(error)

    async def _look_for(self, first_seq: Awaitable[int | None], found: asyncio.Future[None]) -> None:
        try:
            seq = await first_seq
            if seq is not None:
                self._start = self._start[0], seq - 1
            found.set_result(None)
            async for event in self:
                if _is_end(event) and not self._ended.done():
                    self._ended.set_result(event)
        except Exception as error:
            self.fail(error)
            if not found.done():
                found.set_result(None)


class TurnLoop(AsyncIterator[TurnEvent]):
    """Selects a turn's events from its session's log."""

    def __init__(self, turn: Turn, log: SessionLog) -> None:
        self._turn = turn
        self._log = log
        self._events: LogLoop | None = None
        self._is_over = False

    async def __anext__(self) -> TurnEvent:
        events = self._events or await self._begin()
        while not self._is_over:
            try:
                event: Any = await anext(events)
            except StopAsyncIteration:
                self._finish(SessionEndedError("The session was left or deleted."))
            except Exception as error:
                self._finish(error)
            else:
                if event["type"] == "reset":
                    self._meet_reset()
                elif event.get("turnId") == self._turn.id:
                    self._is_over = _is_end(event)
                    return event  # type: ignore[no-any-return]
        raise StopAsyncIteration

    async def aclose(self) -> None:
        """Ends the loop."""
        self._is_over = True
        if self._events is not None:
            self._events.drop()

    async def _begin(self) -> LogLoop:
        start = await self._turn._position()
        self._events = self._events or LogLoop(self._log, start, lambda *_: None)
        return self._events

    def _meet_reset(self) -> None:
        # If the turn was not accepted before the reset, it is in the new log.
        error = self._turn._failure()
        if error is not None:
            self._finish(error)

    def _finish(self, error: BaseException) -> NoReturn:
        self._is_over = True
        raise self._turn._failure() or error


def _is_end(event: TurnEvent) -> TypeGuard[TurnEnd]:
    return event["type"] in ("turn_complete", "turn_stopped", "turn_error")
