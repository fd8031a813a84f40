"""Subscriptions to configuration changes."""

import asyncio
from collections.abc import Awaitable, Callable
from types import TracebackType
from typing import Literal, Self

from .._event_queue import EventQueue
from .._generated.gateway.types import ConfigUpdate
from .._resume_cursor import ResumeCursor

type OnUpdate = Callable[[ConfigUpdate], Awaitable[None] | None]
"""A function called with each change. If it returns an awaitable, the next call waits for it."""


class ConfigSubscription:
    """A subscription to the changes of a scope. It yields each change exactly once, including across reconnects. A loop over it
    ends when the subscription or the client is closed. It raises a ConfigError if the gateway rejects the subscription:
    `COMPACTED` means that missed changes are no longer available, so list the scope again. Changes are kept in memory until the
    loop reads them.

    Use it in `async with`, or call `close` when it is no longer needed.
    """

    def __init__(
        self,
        since: int | None,
        on_update: OnUpdate | None,
        on_close: Callable[[ConfigSubscription], None],
    ) -> None:
        """`since` is None to start with the subscription."""
        loop = asyncio.get_running_loop()
        self._cursor = ResumeCursor(since)
        self._queue: EventQueue[ConfigUpdate] = EventQueue()
        self._opening: asyncio.Future[None] = loop.create_future()
        self._ending: asyncio.Future[None] = loop.create_future()
        self._on_close = on_close
        self._early: list[ConfigUpdate] | None = [] if since is None else None
        """Changes received before the start revision is known; None once it is known."""
        self._stage: Literal["idle", "asked", "live"] = "idle"
        self._is_over = False
        self._notifying: asyncio.Task[None] | None = None
        # Callers need not await these: loops report errors as well, and with `on_update` so does `ended`.
        for future in (self._opening, self._ending):
            future.add_done_callback(lambda done: done.cancelled() or done.exception())
        if on_update is not None:
            self._notifying = asyncio.ensure_future(self._notify(on_update))
            self._notifying.add_done_callback(lambda done: done.cancelled() or done.exception())

    async def opened(self) -> None:
        """Returns when the subscription is active: it delivers every later change. Raises if it ends before."""
        await asyncio.shield(self._opening)

    async def ended(self) -> None:
        """Returns when the subscription was closed. Raises the error that ended it, which may come from `on_update`."""
        await asyncio.shield(self._ending if self._notifying is None else self._notifying)

    def close(self) -> None:
        """Closes the subscription and discards unread changes."""
        self._queue.drop()
        self.end(None)

    def __aiter__(self) -> EventQueue[ConfigUpdate]:
        return self._queue

    async def __anext__(self) -> ConfigUpdate:
        return await anext(self._queue)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.close()

    @property
    def since(self) -> int | None:
        """The revision after which changes are needed; None to start with the subscription."""
        return self._cursor.since

    @property
    def is_live(self) -> bool:
        """Whether the subscription is active on the current connection."""
        return self._stage == "live"

    def suspended(self) -> None:
        """For the client: the gateway no longer sends changes."""
        self._stage = "idle"
        if self._early is not None:
            self._early = []

    def asked(self) -> None:
        """For the client: a subscription was requested. The gateway repeats changes that were received already."""
        self._stage = "asked"
        self._cursor.restarted()

    def begun(self, revision: int) -> None:
        """For the client: the gateway has confirmed the subscription, and sends the changes after `revision`."""
        self._stage = "live"
        self._cursor.begun(revision)
        early, self._early = self._early or [], None
        for update in early:
            self.take(update)
        if not self._opening.done():
            self._opening.set_result(None)

    def reached(self, revision: int) -> None:
        """For the client: the gateway has sent every change up to a revision."""
        if self._stage == "live":
            self._cursor.reached(revision)

    def take(self, update: ConfigUpdate) -> None:
        """For the client: handles a change of the scope. Changes before the subscription was requested are for others."""
        if self._is_over or self._stage == "idle":
            return
        if self._early is not None:
            self._early.append(update)
        elif self._cursor.take(update["revision"]):
            self._queue.push(update)

    def end(self, error: Exception | None) -> None:
        """For the client: ends the subscription."""
        if self._is_over:
            return
        self._is_over = True
        self._queue.end(error)
        if not self._opening.done():
            self._opening.set_exception(error or RuntimeError("The subscription was closed before it was active."))
        if error is None:
            self._ending.set_result(None)
        else:
            self._ending.set_exception(error)
        self._on_close(self)

    async def _notify(self, on_update: OnUpdate) -> None:
        try:
            async for update in self._queue:
                outcome = on_update(update)
                if outcome is not None:
                    await outcome
        finally:
            self.close()
