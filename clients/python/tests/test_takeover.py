"""Calls, rooms and streams while one gateway takes over from another."""

import asyncio
import json
from typing import Any

import httpx
import pytest
from websockets.asyncio.server import ServerConnection, serve

from diminuendo import ActivityWatch, Backoff, ConnectionLostError, GatewayClient, GatewayError, JoinedRoom, RestClient
from diminuendo._generated.gateway.sockets import PROTOCOL_VERSION
from diminuendo.gateway.pacer import Pacer
from diminuendo.gateway.pending_calls import PendingCalls

SOON = Backoff(0.001, 0.02)
SHUTDOWN = {"type": "server_shutdown", "reason": "upgrade", "reconnectAfterMs": 1}


def connect(calls: PendingCalls) -> list[dict[str, Any]]:
    """Replaces the connection. Returns the messages that are sent on the new one."""
    sent: list[dict[str, Any]] = []
    calls.disconnected()
    calls.connected(lambda text: sent.append(json.loads(text)), Pacer())
    return sent


def refusal(message: dict[str, Any], code: str = "SHUTTING_DOWN") -> dict[str, Any]:
    return {"type": "error", "ref": message["ref"], "code": code, "message": "No.", "messageType": message["type"]}


async def test_a_call_that_an_announced_shutdown_rejects_counts_as_never_sent() -> None:
    calls = PendingCalls(30, 10)
    first = connect(calls)
    calls.receive(SHUTDOWN)
    answer = calls.add("create_session", {"name": "late"})
    calls.receive(refusal(first[0]))
    calls.add("list_sessions", {}).cancel()
    await asyncio.sleep(0)
    assert [message["type"] for message in first] == ["create_session", "list_sessions"]
    assert connect(calls) == first[:1]
    assert connect(calls) == []
    with pytest.raises(ConnectionLostError):
        await answer


async def test_other_rejections_reach_the_caller() -> None:
    calls = PendingCalls(30, 10)
    sent = connect(calls)
    calls.receive(SHUTDOWN)
    answers = [calls.add("leave_room", {"roomId": "room"}, is_repeatable=False), calls.add("create_session", {})]
    calls.receive(refusal(sent[0]))
    calls.receive(refusal(sent[1], "FORBIDDEN"))
    # This gateway has announced nothing, and may keep its connections for minutes.
    sent = connect(calls)
    answers.append(calls.add("create_session", {}))
    calls.receive(refusal(sent[0]))
    assert [type(answer.exception()) for answer in answers] == [GatewayError] * 3


async def test_events_for_a_room_wait_until_it_is_joined_again() -> None:
    received: list[str] = []

    async def answer(socket: ServerConnection) -> None:
        await socket.send(json.dumps({"type": "welcome", "protocolVersion": PROTOCOL_VERSION, "requiresAuth": False}))
        await socket.send(json.dumps({"type": "authenticated", "identity": {}}))
        async for text in socket:
            message = json.loads(text)
            received.append(message["type"])
            if len(received) == 2:
                return
            reply = {"type": "triggered", "seq": 1}
            if len(received) == 3:
                reply = refusal(message, "OWNER_UNAVAILABLE")
            elif message["type"] == "join_room":
                reply = {"type": "room_joined", "room": {"size": 0}, "participants": [], "events": [], "lastSeq": 0}
            await socket.send(json.dumps({**reply, "ref": message["ref"], "roomId": "room", "epoch": "1", "resume": "live"}))

    async with serve(answer, "127.0.0.1", 0) as server:
        port = next(iter(server.sockets)).getsockname()[1]
        async with GatewayClient(f"http://127.0.0.1:{port}", reconnect=SOON, probe_after=60) as client:
            room = await JoinedRoom.join(client, "room")
            assert (await room.trigger("message"))["seq"] == 1
    assert received == ["join_room", "trigger", "join_room", "join_room", "trigger"]


async def test_a_watch_starts_again_after_owner_unavailable_and_reports_another_error() -> None:
    failure = {"type": "error", "code": "OWNER_UNAVAILABLE", "message": "No answer.", "messageType": "watch_sessions"}
    outcomes = [failure, {**failure, "code": "INTERNAL"}]
    loop = asyncio.get_running_loop()
    reported: asyncio.Future[GatewayError] = loop.create_future()
    loop.set_exception_handler(lambda _, context: reported.set_result(context["exception"]))

    async def answer(socket: ServerConnection) -> None:
        await socket.send(json.dumps({"type": "welcome", "protocolVersion": PROTOCOL_VERSION, "requiresAuth": False}))
        await socket.send(json.dumps({"type": "authenticated", "identity": {}}))
        async for text in socket:
            message = json.loads(text)
            await socket.send(json.dumps({"type": "ack", "ref": message["ref"], "messageType": message["type"]}))
            if message["type"] == "watch_sessions":
                await socket.send(json.dumps(outcomes.pop(0)))

    async with serve(answer, "127.0.0.1", 0) as server:
        port = next(iter(server.sockets)).getsockname()[1]
        async with GatewayClient(f"http://127.0.0.1:{port}") as client, ActivityWatch(client), asyncio.timeout(60):
            assert (await reported).code == "INTERNAL"
    assert outcomes == []


async def test_a_stream_that_ends_with_owner_unavailable_is_opened_again() -> None:
    events = iter([{"type": "error", "code": "OWNER_UNAVAILABLE", "message": "No answer."}, {"type": "session_deleted"}])

    def answer(_: httpx.Request) -> httpx.Response:
        event = next(events)
        return httpx.Response(
            200, headers={"content-type": "text/event-stream"}, text=f"event: {event['type']}\ndata: {json.dumps(event)}\n\n"
        )

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        stream = RestClient("http://127.0.0.1:1", http=http, retry=SOON).sessions.events_stream(session_id="session")
        assert [event.event async for event in stream] == ["session_deleted"]
