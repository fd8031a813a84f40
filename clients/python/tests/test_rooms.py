"""Joined rooms, against a real gateway."""

import asyncio
import uuid
from typing import Any

import pytest

from diminuendo import Backoff, ClosedError, GatewayClient, GatewayError, JoinedRoom, RestClient, RoomEndedError
from diminuendo.gateway import room_stream

from .testing.processes import GatewayProcess
from .testing.sleeping_proxy import SleepingProxy


def client_of(url: str) -> GatewayClient:
    return GatewayClient(url, reconnect=Backoff(0.001, 0.02))


async def create_room(gateway: GatewayProcess) -> str:
    room_id = str(uuid.uuid4())
    async with RestClient(gateway.url) as rest:
        await rest.rooms.create(id=room_id, name="Room")
    return room_id


async def read(room: JoinedRoom, count: int) -> list[Any]:
    """Reads items, and returns the data of events."""
    items = [await anext(room.events()) for _ in range(count)]
    return ["reset" if item["type"] == "reset" else item["data"] for item in items]


async def test_connections_that_break_during_a_burst_lose_and_repeat_nothing(gateway: GatewayProcess) -> None:
    room_id = await create_room(gateway)
    async with SleepingProxy(gateway.port) as proxy, client_of(proxy.url) as sending, client_of(proxy.url) as receiving:
        sender = await JoinedRoom.join(sending, room_id, events=[])
        receiver = await JoinedRoom.join(receiving, room_id, events=["wanted"])
        received: asyncio.Queue[Any] = asyncio.Queue()
        receiver.on("room_event", lambda event: received.put_nowait(event["data"]))
        sent = []
        for number in range(20):
            sent += [asyncio.ensure_future(sender.trigger("wanted", number)), asyncio.ensure_future(sender.trigger("other"))]
            await sent[-2]
            proxy.cut()
        assert [reply["seq"] for reply in await asyncio.gather(*sent)] == list(range(1, 41))
        await sender.trigger("wanted", "end")
        assert [await received.get() for _ in range(21)] == [*range(20), "end"]
        with pytest.raises(RuntimeError, match="either listeners or a loop"):
            await read(receiver, 1)


async def test_a_reader_that_is_behind_and_one_with_a_cursor_get_every_event(
    gateway: GatewayProcess, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(room_stream, "UNREAD_ITEMS", 40)
    room_id = await create_room(gateway)
    async with client_of(gateway.url) as client:
        joins: list[object] = []
        client.on("room_joined", joins.append)
        async with await JoinedRoom.join(client, room_id) as room:
            await asyncio.gather(*(room.trigger("step", number) for number in range(100)))
            assert await read(room, 90) == list(range(90))
            assert len(joins) > 1
            with pytest.raises(GatewayError, match="data exceeds"):
                await room.trigger("step", "x" * 65_535)
            with pytest.raises(TypeError):
                await room.trigger("step", {"nested": b"bytes"})
        assert await read(await JoinedRoom.join(client, room_id, room.cursor), 10) == list(range(90, 100))
        with pytest.raises(RoomEndedError):
            await room.trigger("step")


async def test_overlapping_joins_have_their_own_cursors_and_subscriptions(gateway: GatewayProcess) -> None:
    room_id = await create_room(gateway)
    async with client_of(gateway.url) as client:
        first, second = await asyncio.gather(JoinedRoom.join(client, room_id), JoinedRoom.join(client, room_id))
        await first.leave()
        await asyncio.gather(second.trigger("a", 1), second.trigger("b", 2))
        third = await JoinedRoom.join(client, room_id, first.cursor, events=["b"])
        await second.trigger("b", 3)
        assert (await read(second, 3), await read(third, 2)) == ([1, 2, 3], [2, 3])
        await asyncio.gather(second.leave(), third.leave())
        with pytest.raises(GatewayError, match="Join room"):
            await client.trigger(room_id=room_id, event="a")


async def test_what_changes_without_a_connection_is_reported(gateway: GatewayProcess) -> None:
    room_id = await create_room(gateway)
    async with SleepingProxy(gateway.port) as proxy, client_of(proxy.url) as client, RestClient(gateway.url) as rest:
        room = await JoinedRoom.join(client, room_id)
        await room.subscribe(["wanted"])
        proxy.sleep()
        await rest.rooms.delete(room_id=room_id)
        await rest.rooms.create(id=room_id, name="New", agents=[{"agentType": "echo", "events": ["question"], "answerEvent": "answer"}])
        for event in ("other", "wanted"):
            await rest.rooms.trigger(room_id=room_id, event=event, data=event)
        proxy.cut()
        assert await read(room, 2) == ["reset", "wanted"]
        assert (room.size, room.participants[-1]) == (1, {"userId": "agent:echo"})

        proxy.sleep()
        await rest.rooms.delete(room_id=room_id)
        proxy.cut()
        with pytest.raises(GatewayError) as rejected:
            await read(room, 1)
        assert rejected.value.code == "ROOM_NOT_FOUND"


async def test_a_loop_ends_when_its_room_is_deleted(gateway: GatewayProcess) -> None:
    room_id = await create_room(gateway)
    async with client_of(gateway.url) as client, RestClient(gateway.url) as rest:
        room = await JoinedRoom.join(client, room_id)
        await room.trigger("step", 1, meta={"by": "test"})
        await rest.rooms.delete(room_id=room_id)
        assert [item.get("meta") async for item in room.events()] == [{"by": "test"}]


async def test_droppable_events_do_not_queue_before_a_message(gateway: GatewayProcess) -> None:
    room_id = str(uuid.uuid4())
    async with RestClient(gateway.url) as rest, client_of(gateway.url) as client:
        await rest.rooms.create(id=room_id, name="Room", events=[{"name": "message"}, {"name": "*", "droppable": True}])
        room = await JoinedRoom.join(client, room_id)
        replies = await asyncio.gather(*(room.trigger(name, "x" * 5000) for name in ("cursor", "cursor", "cursor", "message")))
        assert [reply["seq"] for reply in replies] == [1, 2, 0, 3]
        assert (await room.trigger("cursor"))["seq"] == 4


async def test_a_visitor_renews_the_token_outlasts_its_expiry_and_stops_when_it_is_revoked(gateway: GatewayProcess) -> None:
    room_id = await create_room(gateway)
    renewed, expired = asyncio.Event(), asyncio.Event()
    async with RestClient(gateway.url) as rest:

        async def token() -> str:
            if renewed.is_set() and not expired.is_set():
                raise OSError("The backend is down.")
            issued = await rest.room_tokens.create(
                visitor_id="17",
                rooms=[{"roomId": room_id, "send": ["*"], "receive": ["*"]}],
                expires_in_seconds=600 if expired.is_set() else 2,
            )
            return issued["token"]

        async with GatewayClient(gateway.url, token=token) as client:
            client.on("authenticated", lambda _: renewed.set() if client.state == "open" else None)
            client.on("state", lambda _: expired.set() if renewed.is_set() else None)
            room = await JoinedRoom.join(client, room_id)
            await expired.wait()
            await room.trigger("message")
            assert dict(await anext(room.events()))["from"] == "visitor:17"
            await rest.room_tokens.revoke(visitor_id="17")
            with pytest.raises(ClosedError):
                await read(room, 1)
