"""Delivery of a session's events."""

import asyncio
from collections import deque
from collections.abc import Callable

from .._generated.gateway.types import SessionDeleted, SessionSynced, TurnQueued
from .._listeners import Listener, Listeners
from .log_loop import LogLoop
from .session_log import Ended, Position, SessionItem, SessionLog

type Notice = SessionSynced | SessionDeleted | TurnQueued
"""An event that is not in the session's log. Only listeners receive it."""


class SessionStream:
    """Delivers a session's events to loops and listeners. Every loop, and the first listener, start with the first item that no
    loop has read.
    """

    def __init__(self, log: SessionLog, position: Position, on_delivery: Callable[[SessionItem], None]) -> None:
        self._log = log
        self._unread = position
        """Position of the first item that no loop has read."""
        self._on_delivery = on_delivery
        """Called with each item before it is delivered."""
        self._listeners = Listeners()
        self._listener_loop: LogLoop | None = None
        """Reader for the listeners; None before the first one was added."""
        self._notices: deque[tuple[Position, Notice]] = deque()
        """Notices not delivered yet, each with the position of the event before it."""
        self._has_loops = False
        self._is_listening = False
        self._is_emitting = False
        self._is_over = False
        """Whether the listeners were notified of the session's end."""
        self._catching_up: asyncio.Task[None] | None = None

    @property
    def has_readers(self) -> bool:
        return self._has_loops or self._listener_loop is not None

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        if self._listener_loop is None:
            self._listener_loop = LogLoop(self._log, self._unread, lambda _, item: self._on_delivery(item))
            # Let the caller add further listeners before the first item is delivered.
            asyncio.get_running_loop().call_soon(self._listen)
        return self._listeners.on(type, listener)

    def loop(self) -> LogLoop:
        self._has_loops = True
        return LogLoop(self._log, self._unread, self._read)

    def notify(self, notice: Notice) -> None:
        """Delivers a notice to the listeners after all earlier events."""
        if self._listener_loop is None and self._notices and self._notices[-1][1]["type"] == notice["type"]:
            # Only the latest one is accurate.
            self._notices.pop()
        self._notices.append((self._log.position, notice))
        self.emit()

    def emit(self) -> None:
        """Delivers new events to the listeners."""
        if self._listener_loop is None or not self._is_listening or self._is_emitting:
            return
        self._is_emitting = True
        try:
            self._emit_from(self._listener_loop)
        finally:
            self._is_emitting = False

    def end(self, end: Ended) -> None:
        """Ends the loops after their unread items."""
        self._log.finish(end)
        if self._is_listening:
            self._finish(end)

    def _listen(self) -> None:
        self._is_listening = True
        self.emit()

    def _read(self, position: Position, item: SessionItem) -> None:
        self._unread = max(self._unread, position)
        self._on_delivery(item)

    def _emit_from(self, loop: LogLoop) -> None:
        while not self._is_over:
            if self._notices and self._notices[0][0] <= loop.position:
                _, notice = self._notices.popleft()
                self._listeners.emit(notice["type"], notice)
                continue
            item = loop.take()
            if item is None:
                break
            self._listeners.emit(item["type"], item)
        if self._is_over or self._catching_up is not None:
            return
        if loop.is_behind:
            self._catching_up = asyncio.ensure_future(self._catch_up(loop))
        elif self._log.end is not None:
            self._finish(self._log.end)

    async def _catch_up(self, loop: LogLoop) -> None:
        try:
            while loop.is_behind and not self._is_over:
                await loop.read_again()
                self.emit()
        except Exception as error:
            self._finish(self._log.end or Ended(error))
        self._catching_up = None
        self.emit()

    def _finish(self, end: Ended) -> None:
        if self._is_over:
            return
        self._is_over = True
        for _, notice in self._notices:
            self._listeners.emit(notice["type"], notice)
        self._notices.clear()
        self._listeners.emit("ended", end)
