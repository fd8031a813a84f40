"""Several readers of one session over one client."""

import asyncio

from diminuendo import Cursor, GatewayClient, JoinedSession

from .testing.processes import GatewayProcess

TEXT = "word " * 6000
"""Makes the log so long that its replay takes several reads."""


async def session_with_turns(client: GatewayClient) -> tuple[str, int]:
    """A quiet session. Returns its id and the `seq` of its last event."""
    created = await client.create_session(agent_type="echo")
    writer = await client.join(created["session"]["id"])
    for number in range(8):
        await (await writer.run_turn(f"turn {number} {TEXT}")).ended()
    await writer.leave()
    events = await client.get_events(session_id=writer.id)
    return writer.id, events["lastSeq"]


async def read(session: JoinedSession, first: int, last: int) -> None:
    """Reads exactly these events, which must come next."""
    seqs: list[int] = []
    async with asyncio.timeout(60):
        async for event in session.events():
            assert event["type"] != "reset"
            seqs.append(event["seq"])
            if event["seq"] == last:
                break
    assert seqs == list(range(first, last + 1))


async def test_readers_who_join_at_the_same_moment_get_what_each_asked_for(gateway: GatewayProcess) -> None:
    async with GatewayClient(gateway.url) as client:
        session_id, last = await session_with_turns(client)
        for _ in range(3):
            whole, live = await asyncio.gather(client.join(session_id, Cursor(0)), client.join(session_id))
            await read(whole, 1, last)
            part = await client.join(session_id, Cursor(last - 2))
            await (await whole.run_turn("and then")).ended()
            now = whole.received
            await asyncio.gather(read(whole, last + 1, now), read(live, last + 1, now), read(part, last - 1, now))
            await asyncio.gather(whole.leave(), part.leave())
            await (await live.run_turn("still here")).ended()
            last = live.received
            await read(live, now + 1, last)
            await live.leave()
