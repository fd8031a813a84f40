"""A network that fails silently."""

import asyncio
from contextlib import suppress
from types import TracebackType
from typing import Self


class SleepingProxy:
    """Forwards connections to a server. `sleep` makes the open ones drop all data while they look open to both sides; later ones
    work.
    """

    def __init__(self, port: int) -> None:
        self._target = port
        self._server: asyncio.Server | None = None
        self._links: set[asyncio.Task[None]] = set()
        self._awake = asyncio.Event()
        self.port = 0

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def sleep(self) -> None:
        self._awake.clear()
        self._awake = asyncio.Event()
        # Later connections get their own event.
        self._awake.set()

    def cut(self) -> None:
        """Closes the open connections."""
        for link in self._links:
            link.cancel()

    async def __aenter__(self) -> Self:
        self._awake.set()
        self._server = await asyncio.start_server(self._accept, "127.0.0.1", 0)
        self.port = self._server.sockets[0].getsockname()[1]
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        assert self._server is not None
        self._server.close()
        for link in self._links:
            link.cancel()
        await asyncio.gather(*self._links, return_exceptions=True)

    async def _accept(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        awake = self._awake
        ahead, back = await asyncio.open_connection("127.0.0.1", self._target)
        for source, sink in ((reader, back), (ahead, writer)):
            link = asyncio.create_task(_carry(source, sink, awake))
            self._links.add(link)
            link.add_done_callback(self._links.discard)


async def _carry(source: asyncio.StreamReader, sink: asyncio.StreamWriter, awake: asyncio.Event) -> None:
    try:
        while (data := await source.read(65_536)) and await awake.wait():
            sink.write(data)
    finally:
        with suppress(OSError):
            sink.close()
