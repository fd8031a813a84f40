"""Event streams, with scripted responses."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx
import pytest

from diminuendo import Backoff, GatewayError, RestClient


def sse(kind: str, **data: object) -> str:
    return f"event: {kind}\ndata: {json.dumps(data)}\n\n"


def snapshot(replay_from: int, epoch: str = "a") -> str:
    return sse("state_snapshot", replayFrom=replay_from, epoch=epoch)


def logged(*seqs: int) -> str:
    return "".join(sse("logged", seq=seq, ts=1) for seq in seqs)


def entry(sequence: int) -> str:
    return f"id: {sequence}:x\n" + sse("entry", specversion="1.0", sequence=sequence)


DELETED = sse("session_deleted", sessionId="s")


@asynccontextmanager
async def scripted(*bodies: str) -> AsyncIterator[tuple[RestClient, list[tuple[str, str]]]]:
    """Yields a client whose connections each receive one body, and the epoch and last event ID that each has sent."""
    cursors: list[tuple[str, str]] = []

    def answer(request: httpx.Request) -> httpx.Response:
        cursors.append((request.url.params.get("epoch", ""), request.headers.get("last-event-id", "")))
        assert len(cursors) <= len(bodies), "The stream has reconnected too often."
        return httpx.Response(200, text=bodies[len(cursors) - 1], headers={"content-type": "text/event-stream"})

    async with (
        httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http,
        RestClient("http://gateway.example", http=http, retry=Backoff(0.001, 0.001)) as rest,
    ):
        yield rest, cursors


async def test_the_activity_of_all_sessions_continues_after_one_is_deleted() -> None:
    async with scripted(DELETED, sse("activity_synced")) as (rest, _):
        events = rest.activity.list_stream()
        assert [(await anext(events)).event for _ in range(2)] == ["session_deleted", "activity_synced"]


async def test_a_session_resumes_from_its_snapshot_and_before_a_gap_and_ends_when_it_is_deleted() -> None:
    async with scripted(snapshot(8), snapshot(8) + logged(8, 10), snapshot(9) + logged(8, 9, 10) + DELETED) as (rest, cursors):
        assert [event.data["seq"] async for event in rest.sessions.events_stream(session_id="s") if event.event == "logged"] == [8, 9, 10]
    assert cursors == [("", ""), ("a", "7"), ("a", "8")]


async def test_all_events_of_a_new_log_follow_a_reset() -> None:
    async with scripted(snapshot(8) + logged(8), snapshot(1, "b") + logged(1), DELETED) as (rest, cursors):
        assert [event.data["seq"] async for event in rest.sessions.events_stream(session_id="s") if event.event == "logged"] == [8, 1]
    assert cursors[-1] == ("b", "1")


async def test_a_stream_reconnects_after_a_temporary_error_and_raises_any_other() -> None:
    async with scripted(sse("error", code="OWNER_UNAVAILABLE"), sse("error", code="FORBIDDEN")) as (rest, _):
        with pytest.raises(GatewayError) as error:
            await anext(rest.sessions.events_stream(session_id="s"))
    assert error.value.code == "FORBIDDEN"


async def test_a_room_resumes_from_its_start_follows_a_reset_and_may_have_gaps() -> None:
    live = sse("room_joined", resume="live", lastSeq=7, epoch="a")
    async with scripted(live, sse("room_joined", resume="reset", epoch="b") + logged(1, 3)) as (rest, cursors):
        events = rest.rooms.events_stream(room_id="r")
        assert [(await anext(events)).data.get("seq") for _ in range(4)] == [None, None, 1, 3]
    assert cursors == [("", ""), ("a", "7")]


async def test_the_journal_resumes_from_an_id_without_an_entry_and_repeats_nothing() -> None:
    async with scripted("id: 4:x\n\n", entry(5), entry(5) + entry(7)) as (rest, cursors):
        events = rest.journal.list_stream()
        assert [(await anext(events)).data["sequence"] for _ in range(2)] == [5, 7]
    assert [last_id for _, last_id in cursors] == ["", "4:x", "5:x"]
