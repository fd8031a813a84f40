"""Events of a room that are not read yet."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Callable
from typing import Literal, TypedDict

from .._generated.gateway.types import RoomDeleted, RoomEvent, RoomJoined, RoomPresence, RoomSynced
from .._listeners import Listener, Listeners
from .session_cursor import Cursor
from .session_log import Ended

UNREAD_ITEMS = 5000
"""Number of unread items from which a stream takes no more."""

_READ_TYPES = ("room_event", "room_synced", "reset")


class RoomReset(TypedDict):
    """Events were removed before the client could read them, or the log was replaced. Discard the earlier ones; all stored events
    follow.
    """

    type: Literal["reset"]
    joined: RoomJoined


type RoomItem = RoomEvent | RoomReset
"""An item of a loop over a room."""


class RoomStream(AsyncIterator[RoomItem]):
    """Keeps the events of a room until a loop or listeners read them. Listeners of events read them as they arrive."""

    def __init__(self, start: Cursor, on_empty: Callable[[], None]) -> None:
        """`on_empty` is called when all items are read."""
        self.cursor = start
        """Position after the last item that was read."""
        self._on_empty = on_empty
        self._listeners = Listeners()
        self._readers: set[object] = set()
        """One entry for each listener that reads items."""
        self._unread: deque[RoomItem | RoomSynced] = deque()
        self._is_held = False
        """Whether listeners are being added, which receive the unread items together."""
        self._end: Ended | None = None
        self._changed = asyncio.Event()

    @property
    def is_full(self) -> bool:
        return len(self._unread) >= UNREAD_ITEMS

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        remove = self._listeners.on(type, listener)
        if type not in _READ_TYPES:
            return remove
        self._readers.add(remove)
        self._is_held = True
        asyncio.get_running_loop().call_soon(self._deliver)

        def end() -> None:
            remove()
            self._readers.discard(remove)

        return end

    def push(self, item: RoomItem | RoomSynced) -> None:
        self._unread.append(item)
        self._changed.set()
        if not self._is_held:
            self._deliver()

    def notify(self, notice: RoomPresence | RoomDeleted) -> None:
        """Passes an event to its listeners at once."""
        self._listeners.emit(notice["type"], notice)

    def end(self, error: Exception | None, *, discards: bool) -> None:
        """Ends the stream. With `discards`, unread items are dropped."""
        if discards:
            self._unread.clear()
        self._end = Ended(error)
        self._changed.set()
        self._listeners.emit("ended", self._end)

    async def __anext__(self) -> RoomItem:
        while True:
            if self._readers:
                raise RuntimeError("Listeners read the events of this room. Use either listeners or a loop.")
            if self._unread:
                item = self._take()
                if item["type"] != "room_synced":
                    return item
            elif self._end is not None:
                raise self._end.error or StopAsyncIteration
            else:
                self._changed.clear()
                await self._changed.wait()

    def _deliver(self) -> None:
        self._is_held = False
        while self._readers and self._unread:
            item = self._take()
            self._listeners.emit(item["type"], item)

    def _take(self) -> RoomItem | RoomSynced:
        item = self._unread.popleft()
        self.cursor = Cursor(0, item["joined"]["epoch"]) if item["type"] == "reset" else Cursor(item["seq"], self.cursor.epoch)
        if not self._unread:
            self._on_empty()
        return item
