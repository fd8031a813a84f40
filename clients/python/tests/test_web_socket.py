"""WebSockets that cannot be opened, or receive messages that cannot be processed."""

import asyncio
from typing import Any

import pytest
from websockets.asyncio.server import ServerConnection, serve

from diminuendo import Backoff, ConcordanceClient, GatewayClient, StateChange

SOON = Backoff(0.01, 0.1)


async def next_state(client: GatewayClient, state: str) -> StateChange:
    found: asyncio.Future[StateChange] = asyncio.get_running_loop().create_future()

    def tell(change: StateChange) -> None:
        if change.state == state and not found.done():
            found.set_result(change)

    end = client.on("state", tell)
    try:
        async with asyncio.timeout(5):
            return await found
    finally:
        end()


@pytest.fixture
def unusable_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    """Configures a proxy that requires a package which is not installed."""
    monkeypatch.setenv("socks_proxy", "socks5://127.0.0.1:1")
    for name in ("no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)


async def test_a_proxy_that_cannot_be_used_is_told_at_once(unusable_proxy: None) -> None:
    client = GatewayClient("http://gateway.example", reconnect=SOON)
    connecting = asyncio.create_task(client.connect())
    assert "SOCKS" in str((await next_state(client, "waiting")).error)
    connecting.cancel()
    await client.close()


async def test_a_watch_that_can_never_begin_says_why(unusable_proxy: None) -> None:
    client = ConcordanceClient(["node.example:4100"], "dev", timeout=0.1)
    watch = client.watch("tenant:acme")
    async with asyncio.timeout(5):
        with pytest.raises(ImportError, match="SOCKS"):
            await watch.opened()
        with pytest.raises(ImportError, match="SOCKS"):
            async for _ in watch:
                pass
    await client.close()


async def test_after_something_that_cannot_be_taken_there_is_another_connection() -> None:
    failures: list[Any] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: failures.append(context["exception"]))
    connections = 0

    async def answer(connection: ServerConnection) -> None:
        nonlocal connections
        connections += 1
        await connection.send('{"type": "connected"}')
        await connection.wait_closed()

    async with serve(answer, "127.0.0.1", 0, subprotocols=None, select_subprotocol=lambda _, offered: offered[0]) as server:
        port = next(iter(server.sockets)).getsockname()[1]
        client = GatewayClient(f"http://127.0.0.1:{port}", reconnect=SOON)
        connecting = asyncio.create_task(client.connect())
        await next_state(client, "waiting")
        await next_state(client, "waiting")
        connecting.cancel()
        await client.close()
    assert connections >= 2
    assert all(isinstance(failure, KeyError) for failure in failures) and len(failures) >= 2


async def test_a_token_that_comes_after_its_time_limit_connects_at_once() -> None:
    signed_in = asyncio.Event()

    async def token() -> str:
        await signed_in.wait()
        return "late"

    async with serve(lambda connection: connection.wait_closed(), "127.0.0.1", 0) as server:
        port = next(iter(server.sockets)).getsockname()[1]
        client = GatewayClient(f"http://127.0.0.1:{port}", token=token, handshake_timeout=0.05, reconnect=Backoff(600, 600))
        connecting = asyncio.create_task(client.connect())
        assert "token function" in str((await next_state(client, "waiting")).error)
        signed_in.set()
        assert (await next_state(client, "connecting")).previous == "waiting"
        connecting.cancel()
        await client.close()
