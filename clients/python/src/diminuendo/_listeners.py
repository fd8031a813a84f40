"""Event listeners."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

type Listener = Callable[[Any], Awaitable[None] | None]
"""A function called with each event. If it returns an awaitable, that runs in the background."""


class Listeners:
    """Event listeners by event type."""

    def __init__(self) -> None:
        self._by_type: dict[str, list[Listener]] = {}
        self._running: set[asyncio.Task[None]] = set()

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener. Returns a function that removes it."""
        listeners = self._by_type.setdefault(type, [])
        listeners.append(listener)

        def end() -> None:
            if listener in listeners:
                listeners.remove(listener)

        return end

    def has(self, type: str) -> bool:
        return bool(self._by_type.get(type))

    def emit(self, type: str, event: Any) -> None:
        """Calls the listeners of a type. If one raises, the others are still called, and the event loop's exception handler gets
        the error.
        """
        for listener in list(self._by_type.get(type, ())):
            try:
                outcome = listener(event)
            except Exception as error:
                _report(error)
                continue
            if outcome is not None:
                task = asyncio.ensure_future(_finish(outcome))
                self._running.add(task)
                task.add_done_callback(self._running.discard)


async def _finish(outcome: Awaitable[None]) -> None:
    try:
        await outcome
    except Exception as error:
        _report(error)


def _report(error: Exception) -> None:
    asyncio.get_running_loop().call_exception_handler({"message": "A listener failed.", "exception": error})
