"""Blocking calls of a `RestClient`."""

import asyncio
import weakref
from collections.abc import AsyncIterator, Awaitable, Callable, Generator
from concurrent.futures import CancelledError
from typing import Any

import httpx

from .._requester import Answer, Request, ServerSentEvent, Wait, pages
from ..errors import ClosedError, ConnectionLostError
from ..rest.client import RestClient
from .loop_thread import LoopThread, loop_thread

CLOSED = "The client is closed."


class ProcessClient:
    """The asynchronous client of one process, with its calls in progress. Its methods run on the loop of that process."""

    def __init__(self, rest: RestClient, http: httpx.AsyncClient | None) -> None:
        """`http` is closed with the client."""
        self._rest = rest
        self._http = http
        self._calls: set[asyncio.Task[Any]] = set()
        self._is_closed = False

    async def call[T](self, work: Callable[[RestClient], Awaitable[T]]) -> T:
        if self._is_closed:
            raise ClosedError(CLOSED)
        task = asyncio.current_task()
        assert task is not None
        self._calls.add(task)
        task.add_done_callback(self._calls.discard)
        return await work(self._rest)

    async def close(self) -> None:
        if self._is_closed:
            return
        self._is_closed = True
        for task in self._calls:
            task.cancel()
        await asyncio.gather(*self._calls, return_exceptions=True)
        await self._rest.close()
        if self._http is not None:
            await self._http.aclose()


class SyncRequester:
    """Runs the calls of any thread on the asynchronous client of the calling process, and waits for them."""

    def __init__(self, create: Callable[[], ProcessClient]) -> None:
        self._create = create
        self._clients = {loop_thread(): create()}
        """Includes the clients of parent processes. Their connections are still in use there, so they are neither used nor closed."""
        self._is_closed = False
        weakref.finalize(self, _close_soon, self._clients).atexit = False

    def request(self, request: Request) -> Answer:
        return self.call(lambda rest: rest._requester.request(request))

    def wait(self, request: Request, wait: Wait) -> Answer:
        return self.call(lambda rest: rest._requester.wait(request, wait))

    def read(self, request: Request) -> Generator[bytes]:
        return self.iterate(lambda rest: rest._requester.read(request))

    def events(self, request: Request) -> Generator[ServerSentEvent]:
        return self.iterate(lambda rest: rest._requester.events(request))

    def pages(self, request: Request) -> Generator[Any]:
        return self.iterate(lambda rest: pages(rest._requester, request))

    def call[T](self, work: Callable[[RestClient], Awaitable[T]]) -> T:
        """Returns the result of an asynchronous call. Raises ClosedError if the client is closed before it ends."""
        if self._is_closed:
            raise ClosedError(CLOSED)
        loop = loop_thread()
        client = self._clients.get(loop) or self._clients.setdefault(loop, self._create())
        try:
            return loop.run(client.call(work))
        except CancelledError:
            raise ClosedError(CLOSED) from None

    def iterate[T](self, source: Callable[[RestClient], AsyncIterator[T]]) -> Generator[T]:
        """Yields the items of an asynchronous iterator, and reads each only when it is asked for. Once this generator is closed or
        dropped, so is the iterator, which the event loop then closes.
        """
        loop = loop_thread()
        items: AsyncIterator[T] | None = None

        async def step(rest: RestClient) -> tuple[T] | None:
            nonlocal items
            items = items or source(rest)
            try:
                return (await anext(items),)
            except StopAsyncIteration:
                return None

        try:
            while (found := self.call(step)) is not None:
                yield found[0]
                if loop_thread() is not loop:
                    raise ConnectionLostError("This iterator was started before the process was forked. Start a new one.")
        finally:
            items = None

    def close(self) -> None:
        self._is_closed = True
        loop = loop_thread()
        if loop in self._clients:
            loop.run(self._clients[loop].close())


def _close_soon(clients: dict[LoopThread, ProcessClient]) -> None:
    """Closes the connections of a client that was dropped. It must not wait, as the garbage collector also runs on the loop."""
    loop = loop_thread()
    if loop in clients and loop.is_started:
        loop.submit(clients[loop].close())
