"""`python-socketio` as a client of rooms, on the gateway and on `@diminuendo/rooms`."""

import asyncio
from collections.abc import Iterator
from queue import Queue
from typing import Any

import httpx
import pytest
import socketio

from .testing.processes import GatewayProcess, RoomsProcess

TIMEOUT = 20
TRANSPORTS = pytest.mark.parametrize("transports", [None, ["polling"], ["websocket"]], ids=["upgraded", "polling", "websocket"])


@pytest.fixture(scope="module", params=["gateway", "package"])
def url(request: pytest.FixtureRequest) -> Iterator[str]:
    """Address of a server with the room `chat`."""
    if request.param == "package":
        with RoomsProcess() as server:
            yield server.url
        return
    gateway: GatewayProcess = request.getfixturevalue("gateway")
    room = {"id": "chat", "name": "Chat", "events": [{"name": "message"}]}
    httpx.post(f"{gateway.url}/api/v1/rooms", json=room, timeout=TIMEOUT, verify=False).raise_for_status()
    yield gateway.url
    httpx.delete(f"{gateway.url}/api/v1/rooms/chat", timeout=TIMEOUT, verify=False).raise_for_status()


def message(text: str) -> dict[str, Any]:
    return {"roomId": "chat", "event": "message", "data": {"text": text}}


@TRANSPORTS
async def test_handlers_take_one_argument(url: str, transports: list[str] | None) -> None:
    client = socketio.AsyncClient(handle_sigint=False, reconnection=False)
    received: asyncio.Queue[dict[str, Any]] = asyncio.Queue()
    for name in ("connected", "joined", "event"):
        client.on(f"dialogue:{name}", lambda data: received.put_nowait(data))
    await client.connect(url, transports=transports, wait_timeout=TIMEOUT)
    try:
        async with asyncio.timeout(TIMEOUT):
            assert "clientId" in await received.get()
            await client.call("dialogue:join", {"roomId": "chat"})
            assert await received.get() == {"roomId": "chat", "roomName": "Chat"}
            await client.call("dialogue:trigger", message("Grüße 👋"))
            assert (await received.get())["data"] == {"text": "Grüße 👋"}
    finally:
        await client.disconnect()


def test_handlers_of_the_synchronous_client_take_one_argument(url: str) -> None:
    client = socketio.Client(handle_sigint=False, reconnection=False)
    received: Queue[dict[str, Any]] = Queue()
    client.on("dialogue:event", lambda data: received.put(data))
    client.connect(url, wait_timeout=TIMEOUT)
    try:
        client.call("dialogue:join", {"roomId": "chat"}, timeout=TIMEOUT)
        client.call("dialogue:trigger", message("Hi"), timeout=TIMEOUT)
        assert received.get(timeout=TIMEOUT)["data"] == {"text": "Hi"}
    finally:
        client.disconnect()


async def test_a_client_that_asks_for_cursors_resumes_with_them(url: str) -> None:
    client = socketio.AsyncClient(handle_sigint=False, reconnection=False)
    received: asyncio.Queue[tuple[str, str]] = asyncio.Queue()
    client.on("dialogue:event", lambda event, cursor: received.put_nowait((event["data"]["text"], cursor)))
    await client.connect(f"{url}?cursors=1", wait_timeout=TIMEOUT)
    try:
        async with asyncio.timeout(TIMEOUT):
            await client.call("dialogue:join", {"roomId": "chat"})
            for text in ("first", "second"):
                await client.call("dialogue:trigger", message(text))
            (_, cursor), second = await received.get(), await received.get()
            await client.call("dialogue:leave", {"roomId": "chat"})
            epoch, seq = cursor.rsplit(".", 1)
            joined = await client.call("dialogue:join", {"roomId": "chat", "epoch": epoch, "afterSeq": int(seq)})
            assert (joined["resume"], await received.get()) == ("continued", second)
    finally:
        await client.disconnect()
