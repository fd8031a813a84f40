"""Loops and listeners that start after the events."""

import asyncio
from typing import Any

import pytest

from diminuendo import Cursor, GatewayClient, JoinedSession

from .testing.processes import GatewayProcess


async def session_with_a_turn(client: GatewayClient, text: str = "one two three") -> JoinedSession:
    """A session whose first turn is complete, and whose events were not read."""
    created = await client.create_session(agent_type="echo")
    session = await client.join(created["session"]["id"], Cursor(0))
    await (await session.run_turn(text)).ended()
    return session


async def read_turn(session: JoinedSession) -> list[int]:
    """Reads until a turn is over."""
    seqs: list[int] = []
    async with asyncio.timeout(60):
        async for event in session.events():
            assert event["type"] != "reset"
            seqs.append(event["seq"])
            if event["type"] == "turn_complete":
                return seqs
    raise AssertionError("the loop ended")


@pytest.mark.parametrize("kept", [8 * 1024 * 1024, 500, 0])
async def test_a_loop_that_begins_after_the_turn_gets_every_event_whatever_is_kept(gateway: GatewayProcess, kept: int) -> None:
    async with GatewayClient(gateway.url, max_kept_event_bytes=kept) as client:
        session = await session_with_a_turn(client)
        first = await read_turn(session)
        assert first == list(range(1, len(first) + 1))
        await (await session.run_turn("four five")).ended()
        second = await read_turn(session)
        assert second == list(range(len(first) + 1, len(first) + len(second) + 1))
        assert session.cursor.after_seq == second[-1]


async def test_two_loops_of_one_moment_both_get_everything(gateway: GatewayProcess) -> None:
    async with GatewayClient(gateway.url) as client:
        session = await session_with_a_turn(client)
        one, other = await asyncio.gather(read_turn(session), read_turn(session))
        assert one == other == list(range(1, len(one) + 1))


@pytest.mark.parametrize("kept", [8 * 1024 * 1024, 0])
async def test_the_first_listeners_get_what_came_before_them_in_order(gateway: GatewayProcess, kept: int) -> None:
    async with GatewayClient(gateway.url, max_kept_event_bytes=kept) as client:
        session = await session_with_a_turn(client)
        heard: list[Any] = []
        complete = asyncio.Event()
        for kind in ("turn_started", "text_delta", "session_synced"):
            session.on(kind, heard.append)
        session.on("turn_complete", lambda _: complete.set())
        async with asyncio.timeout(60):
            await complete.wait()
        kinds = [event["type"] for event in heard]
        assert (kinds[0], kinds[1]) == ("session_synced", "turn_started")
        assert set(kinds[2:]) == {"text_delta"}


async def test_a_loop_that_begins_after_the_session_was_left_ends_after_its_events(gateway: GatewayProcess) -> None:
    async with GatewayClient(gateway.url) as client:
        session = await session_with_a_turn(client)
        await session.leave()
        async with asyncio.timeout(60):
            seqs = [event["seq"] async for event in session.events() if event["type"] != "reset"]
        assert len(seqs) > 3 and seqs == list(range(1, len(seqs) + 1))


async def test_events_that_can_be_read_no_more_are_an_error_and_no_gap(gateway: GatewayProcess) -> None:
    async with GatewayClient(gateway.url, max_kept_event_bytes=0) as client:
        session = await session_with_a_turn(client)
        await client.delete_session(session_id=session.id)
        with pytest.raises(Exception, match="SESSION_NOT_FOUND"):
            await anext(session.events())
