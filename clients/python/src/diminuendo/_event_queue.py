"""A queue of items for a loop."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator
from types import TracebackType
from typing import Self


class EventQueue[Item](AsyncIterator[Item]):
    """A queue of items for one `async for` loop. It keeps items until the loop reads them."""

    def __init__(self) -> None:
        self._items: deque[Item] = deque()
        self._is_ended = False
        self._error: Exception | None = None
        self._waiting: deque[asyncio.Future[None]] = deque()

    def push(self, item: Item) -> None:
        if self._is_ended:
            return
        self._items.append(item)
        self._wake_one()

    def end(self, error: Exception | None) -> None:
        """Ends the loop after the remaining items. `error` is raised at its end, if given."""
        if self._is_ended:
            return
        self._is_ended = True
        self._error = error
        while self._waiting:
            self._wake_one()

    def drop(self) -> None:
        """Ends the loop and discards unread items."""
        self._items.clear()
        self.end(None)
        self._error = None

    async def aclose(self) -> None:
        """Same as `drop`, for compatibility with asynchronous generators."""
        self.drop()

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> Item:
        while not self._items:
            if self._is_ended:
                error, self._error = self._error, None
                if error is not None:
                    raise error
                raise StopAsyncIteration
            waiter = asyncio.get_running_loop().create_future()
            self._waiting.append(waiter)
            try:
                await waiter
            except asyncio.CancelledError:
                # A cancelled waiter that was already woken wakes the next one.
                if waiter in self._waiting:
                    self._waiting.remove(waiter)
                else:
                    self._wake_one()
                raise
        item = self._items.popleft()
        if self._items:
            self._wake_one()
        return item

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.aclose()

    def _wake_one(self) -> None:
        while self._waiting:
            waiter = self._waiting.popleft()
            if not waiter.done():
                waiter.set_result(None)
                return
