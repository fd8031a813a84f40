"""The received part of a joined session's log."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any, Literal, TypedDict

from .._generated.gateway.types import DurableEvent, StateSnapshot
from .event_memory import EventMemory


class Reset(TypedDict):
    """A notice that the session's log was replaced, for example by a backup. Discard everything received from the previous log."""

    type: Literal["reset"]
    snapshot: StateSnapshot
    """Current state of the session. All events of the new log follow, from the first one."""


@dataclass(frozen=True)
class Ended:
    """The session has ended. No further events follow."""

    error: Exception | None
    """The reason; None if the session was left or deleted, or the client was closed by `close()`."""


type SessionItem = DurableEvent | Reset
"""An item that a loop over a session yields."""

type Position = tuple[int, int]
"""A position in the log: the number of times that the log was replaced, and `seq` of the last event read since."""

type PageReader = Callable[[int], Awaitable[Sequence[Any]]]
"""Reads events after a `seq` from the gateway. Returns none if they may belong to another log."""


class SessionLog:
    """The newest events of a session. Readers read older ones again from the gateway."""

    def __init__(self, memory: EventMemory, read_page: PageReader, after_seq: int) -> None:
        self.read_page = read_page
        self.end: Ended | None = None
        self._memory = memory
        self._events: deque[Any] = deque()
        """The latest events up to `_last_seq`, without a gap."""
        self._last_seq = after_seq
        self._life = 0
        self._reset: Reset | None = None
        """The reset that started the current log."""
        self._waiting: set[asyncio.Future[None]] = set()

    @property
    def position(self) -> Position:
        """The position after the last event received."""
        return self._life, self._last_seq

    def append(self, event: Any, size: int) -> None:
        """Adds the next event. `size` is the length of its JSON."""
        self._events.append(event)
        self._last_seq = event["seq"]
        self._memory.add(self, self._life, size)
        self.wake()

    def replace(self, reset: Reset) -> None:
        """Starts a new log. Unread events of the old one are dropped."""
        self._events.clear()
        self._life += 1
        self._last_seq = 0
        self._reset = reset
        self.wake()

    def finish(self, end: Ended) -> None:
        self.end = end
        self.wake()

    def drop(self, life: int) -> None:
        if life == self._life and self._events:
            self._events.popleft()

    def after(self, position: Position) -> SessionItem | None:
        """Returns the item after a position; None if it is not in memory."""
        life, seq = position
        if life != self._life:
            return self._reset
        index = seq - self._last_seq + len(self._events)
        return self._events[index] if 0 <= index < len(self._events) else None

    async def changed(self) -> None:
        """Waits for a new item or the end of the session."""
        waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting.add(waiter)
        try:
            await waiter
        finally:
            self._waiting.discard(waiter)

    def wake(self) -> None:
        """Wakes all waiting readers."""
        for waiter in self._waiting:
            if not waiter.done():
                waiter.set_result(None)
        self._waiting.clear()
