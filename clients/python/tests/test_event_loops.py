"""Clients that outlive an `asyncio.run`."""

import asyncio
import gc
from collections.abc import Iterator

import pytest

from diminuendo import ClosedError, ConcordanceClient, ConfigClient, GatewayClient, RestClient

from .testing.processes import ConcordanceProcess, GatewayProcess


@pytest.fixture(autouse=True)
def collect_sockets() -> Iterator[None]:
    """Collects garbage, so that a leaked socket fails the test that has opened it."""
    yield
    gc.collect()


def test_a_rest_client_works_in_each_loop(gateway: GatewayProcess) -> None:
    rest = RestClient(gateway.url)
    session_id = asyncio.run(rest.sessions.create(agent_type="echo")).value["id"]
    assert asyncio.run(rest.sessions.read(session_id=session_id)).value["id"] == session_id
    asyncio.run(rest.close())


def test_a_concordance_client_works_in_each_loop(concordance: ConcordanceProcess) -> None:
    client = ConcordanceClient([concordance.url], "dev")

    async def use(value: int) -> None:
        await client.watch("loops", on_change=lambda _: None).opened()
        await client.set("loops", "k", value)
        [entry] = (await client.mget([{"namespace": "loops", "key": "k"}]))["items"]
        assert entry is not None and entry["value"] == value

    asyncio.run(use(1))
    asyncio.run(use(2))
    asyncio.run(client.close())


def test_a_websocket_client_closes_with_its_loop_and_connects_in_the_next(gateway: GatewayProcess) -> None:
    client, config = GatewayClient(gateway.url), ConfigClient(gateway.url)

    async def use() -> None:
        await client.connect()
        session = await client.join((await client.create_session(agent_type="echo"))["session"]["id"])
        assert (await (await session.run_turn("Hello")).ended())["type"] == "turn_complete"
        assert await config.get("user", "absent") is None

    for _ in range(2):
        asyncio.run(use())
        assert (client.state, config.state) == ("closed", "closed")
    with pytest.raises(ClosedError, match=r"Call connect\(\)"):
        asyncio.run(client.list_sessions())
