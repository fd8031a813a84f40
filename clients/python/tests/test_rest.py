"""The REST client, with a real gateway."""

import asyncio
import io
import os
import ssl
from collections.abc import AsyncIterator
from datetime import datetime, timedelta, timezone
from typing import Any

import httpx
import pytest

from diminuendo import Backoff, ConnectionLostError, FileUpload, RequestTimeoutError, RestClient, RestError

from .testing.processes import GatewayProcess

SOON = Backoff(0.01, 0.1)


class Unreliable(httpx.AsyncBaseTransport):
    """Loses the first requests or their responses."""

    def __init__(self, losses: int, *, is_sent: bool = True) -> None:
        self._transport = httpx.AsyncHTTPTransport()
        self._losses = losses
        self._is_sent = is_sent
        self.requests: list[httpx.Request] = []

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        self.requests.append(request)
        is_lost = self._losses > 0
        self._losses -= 1
        if is_lost and not self._is_sent:
            raise httpx.ConnectError("unreachable")
        response = await self._transport.handle_async_request(request)
        if is_lost:
            await response.aread()
            raise httpx.ReadError("lost")
        return response

    async def aclose(self) -> None:
        await self._transport.aclose()


class Cut(httpx.AsyncByteStream):
    """A stream that is cut off at an arbitrary position, usually within an event."""

    def __init__(self, stream: httpx.AsyncByteStream, most: int) -> None:
        self._stream = stream
        self._left = most

    async def __aiter__(self) -> AsyncIterator[bytes]:
        async for piece in self._stream:
            yield piece[: self._left]
            self._left -= len(piece)
            if self._left <= 0:
                raise httpx.ReadError("cut off")

    async def aclose(self) -> None:
        await self._stream.aclose()


class Cutting(httpx.AsyncBaseTransport):
    """Cuts off each event stream after 2,000 bytes."""

    def __init__(self) -> None:
        self._transport = httpx.AsyncHTTPTransport()
        self.requests: list[httpx.Request] = []

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        response = await self._transport.handle_async_request(request)
        if "text/event-stream" not in response.headers["content-type"]:
            return response
        self.requests.append(request)
        assert isinstance(response.stream, httpx.AsyncByteStream)
        return httpx.Response(response.status_code, headers=response.headers, stream=Cut(response.stream, 2000))

    async def aclose(self) -> None:
        await self._transport.aclose()


async def test_a_post_whose_answer_was_lost_takes_effect_once(gateway: GatewayProcess) -> None:
    transport = Unreliable(2)
    async with httpx.AsyncClient(transport=transport) as http:
        rest = RestClient(gateway.url, http=http, retry=SOON)
        project = await rest.projects.create(name="Once")
        assert project.is_replayed
        assert len({request.headers["idempotency-key"] for request in transport.requests}) == 1
        named = [found["id"] async for found in rest.projects.list_all(limit=1) if found["name"] == "Once"]
        assert named == [project.value["id"]]


async def test_an_upload_whose_answer_was_lost_is_stored_once_and_can_be_sent_with_a_turn(gateway: GatewayProcess) -> None:
    transport = Unreliable(1)
    async with httpx.AsyncClient(transport=transport) as http:
        rest = RestClient(gateway.url, http=http, retry=SOON)
        upload = await rest.files.create(files=[FileUpload("a.txt", io.BytesIO(b"0123456789")), FileUpload("b.txt", b"b")])
        assert upload.is_replayed
        assert [(file["name"], file["size"]) for file in upload.value["items"]] == [("a.txt", 10), ("b.txt", 1)]
        file_id = upload.value["id"]
        assert b"".join([piece async for piece in rest.files.content(file_id=file_id, range="bytes=-3")]) == b"789"
        session_id = (await rest.sessions.create(agent_type="echo")).value["id"]
        await rest.sessions.run_turn(session_id=session_id, text="Look", attachments=[{"fileId": file_id}])


async def test_a_deletion_whose_answer_was_lost_succeeds(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        created = await rest.sessions.create(agent_type="echo")
    transport = Unreliable(1)
    async with httpx.AsyncClient(transport=transport) as http:
        await RestClient(gateway.url, http=http, retry=SOON).sessions.delete(session_id=created.value["id"], if_match=created.etag)
    assert len(transport.requests) == 2


async def test_a_time_can_be_a_datetime_with_a_time_zone(gateway: GatewayProcess) -> None:
    time = datetime(2099, 3, 1, 1, tzinfo=timezone(timedelta(hours=1)))
    async with RestClient(gateway.url) as rest:
        key = await rest.api_keys.create(name="Expiring", permissions=["session:read"], expires_at=time)
        assert key.value["expiresAt"] == "2099-03-01T00:00:00.000Z"
        assert (await rest.journal.list(from_=time))["items"] == []
        with pytest.raises(ValueError, match="has no time zone"):
            await rest.journal.list(from_=time.replace(tzinfo=None))
        with pytest.raises(ValueError, match="has no time zone"):
            await rest.api_keys.update(api_key_id=key.value["id"], expires_at=time.replace(tzinfo=None))


async def test_what_was_not_sent_waits_until_it_can_be(gateway: GatewayProcess) -> None:
    transport = Unreliable(3, is_sent=False)
    async with httpx.AsyncClient(transport=transport) as http:
        settings = await RestClient(gateway.url, http=http, retry=SOON).me.update_preferences(preferences={"a": 1})
        assert settings.value["preferences"]["a"] == 1


async def test_nobody_waits_for_ever() -> None:
    async with RestClient("http://127.0.0.1:1", request_timeout=0.2, retry=SOON) as rest:
        with pytest.raises(RequestTimeoutError):
            await rest.sessions.list()


async def test_a_rejection_says_all_that_the_gateway_said(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        with pytest.raises(RestError) as missing:
            await rest.sessions.read(session_id="00000000-0000-4000-8000-000000000000")
        with pytest.raises(RestError) as invalid:
            await rest.sessions.list(limit=0)
    assert (missing.value.status, missing.value.code, missing.value.retryable) == (404, "SESSION_NOT_FOUND", False)
    assert missing.value.request_id
    assert (invalid.value.status, invalid.value.details[0]["path"]) == (400, "/query/limit")
    assert "(/query/limit must " in str(invalid.value)


async def test_pages_are_read_one_after_the_other(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        project_id = (await rest.projects.create(name="Pages")).value["id"]
        made = {(await rest.sessions.create(agent_type="echo", project_id=project_id)).value["id"] for _ in range(5)}
        found = [session["id"] async for session in rest.sessions.list_all(limit=2, project_id=project_id)]
        assert len(found) == 5 and set(found) == made


async def test_null_says_something_else_than_nothing(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        project_id = (await rest.projects.create(name="Some")).value["id"]
        session_id = (await rest.sessions.create(agent_type="echo", project_id=project_id)).value["id"]
        assert (await rest.sessions.update(session_id=session_id, name="Named")).value["projectId"] == project_id
        assert (await rest.sessions.update(session_id=session_id, project_id=None)).value["projectId"] is None


async def test_a_stream_that_is_cut_off_again_and_again_goes_on_without_a_gap(gateway: GatewayProcess) -> None:
    transport = Cutting()
    async with httpx.AsyncClient(transport=transport) as http:
        rest = RestClient(gateway.url, http=http, retry=SOON)
        session_id = (await rest.sessions.create(agent_type="echo")).value["id"]
        for number in range(3):
            await rest.sessions.run_turn(session_id=session_id, text=f"Turn {number}", when_busy="queue")
        events: list[Any] = []
        async with asyncio.timeout(30):
            async for event in rest.sessions.events_stream(session_id=session_id, after_seq=0):
                if "seq" in event.data and "ts" in event.data:
                    assert event.id == str(event.data["seq"])
                    events.append(event.data)
                if sum(known["type"] == "turn_complete" for known in events) == 3:
                    break
        assert [event["seq"] for event in events] == list(range(1, len(events) + 1))
        assert len(transport.requests) > 2
        paged = [event async for event in rest.sessions.events_all(session_id=session_id, limit=7)]
        assert paged[: len(events)] == events


async def test_a_stream_of_a_session_that_is_not_there_is_rejected(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        with pytest.raises(RestError, match="SESSION_NOT_FOUND"):
            await anext(rest.sessions.events_stream(session_id="00000000-0000-4000-8000-000000000000"))


async def test_what_is_no_json_comes_in_pieces(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        assert b"# HELP" in b"".join([piece async for piece in rest.operations.metrics()])
        assert (await rest.operations.openapi())["openapi"].startswith("3.1")


def answering(answer: httpx.Response) -> httpx.AsyncClient:
    return httpx.AsyncClient(transport=httpx.MockTransport(lambda _: answer))


async def test_what_is_not_the_gateways_answer_is_an_error_of_the_sdk() -> None:
    async with answering(httpx.Response(200, html="<html>")) as http:
        with pytest.raises(RestError, match="not JSON"):
            await RestClient("http://gateway.example", http=http).sessions.list()


async def test_pieces_that_stop_coming_are_an_error_of_the_sdk() -> None:
    class Ending(httpx.AsyncByteStream):
        async def __aiter__(self) -> AsyncIterator[bytes]:
            yield b"half"
            raise httpx.ReadError("lost")

    async with answering(httpx.Response(200, stream=Ending())) as http:
        pieces = RestClient("http://gateway.example", http=http).operations.metrics()
        assert await anext(pieces) == b"half"
        with pytest.raises(ConnectionLostError):
            await anext(pieces)


async def test_a_log_that_cannot_be_read_is_asked_for_at_growing_intervals() -> None:
    asked = 0

    def answer(_: httpx.Request) -> httpx.Response:
        nonlocal asked
        asked += 1
        snapshot = 'event: state_snapshot\ndata: {"replayFrom": 1, "epoch": "e"}\n\n'
        error = 'event: error\ndata: {"code": "INTERNAL", "message": "unreadable"}\n\n'
        return httpx.Response(200, text=snapshot + error, headers={"content-type": "text/event-stream"})

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        rest = RestClient("http://gateway.example", http=http, retry=Backoff(0.001, 60))
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.5):
                async for event in rest.sessions.events_stream(session_id="s", after_seq=0):
                    assert event.event == "state_snapshot"
    assert 2 <= asked <= 12


async def test_a_stream_that_has_started_outlasts_a_long_outage_and_warns_of_it_once(caplog: pytest.LogCaptureFixture) -> None:
    statuses = iter([200, *[502] * 12, 200])

    def answer(_: httpx.Request) -> httpx.Response:
        return httpx.Response(next(statuses), text="event: session_synced\ndata: {}\n\n", headers={"content-type": "text/event-stream"})

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        rest = RestClient("http://gateway.example", http=http, retry=Backoff(0.04, 0.04), request_timeout=0.15)
        events = rest.sessions.events_stream(session_id="s")
        assert [(await anext(events)).event for _ in range(2)] == ["session_synced"] * 2
        await rest.close()
    assert len([record for record in caplog.records if record.name == "diminuendo"]) == 1


async def test_clients_share_their_certificates_until_the_variables_change(monkeypatch: pytest.MonkeyPatch) -> None:
    await RestClient("https://gateway.example").close()
    loads: list[None] = []
    load = httpx.create_ssl_context

    def counted() -> ssl.SSLContext:
        loads.append(None)
        return load()

    monkeypatch.setattr(httpx, "create_ssl_context", counted)
    await RestClient("https://gateway.example").close()
    assert len(loads) == 0
    monkeypatch.setenv("SSL_CERT_DIR", os.path.dirname(__file__))
    await RestClient("https://gateway.example").close()
    assert len(loads) == 1


@pytest.mark.parametrize(("statuses", "warnings"), [([502, 502, 404], 1), ([429, 502, 404], 0)])
async def test_logs_name_the_sdk_the_request_and_a_gateway_that_has_never_responded(
    statuses: list[int], warnings: int, caplog: pytest.LogCaptureFixture
) -> None:
    remaining = iter(statuses)

    def answer(request: httpx.Request) -> httpx.Response:
        assert request.headers["user-agent"].startswith("diminuendo-python/")
        status = next(remaining)
        problem = {"code": "NOT_FOUND", "detail": "No.", "instance": "r1"} if status == 404 else None
        return httpx.Response(status, json=problem, headers={"content-type": "application/problem+json"})

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        with pytest.raises(RestError, match=r"NOT_FOUND: No. \(request r1\)"):
            await RestClient("http://gateway.example", http=http, retry=SOON).me.read()
    assert caplog.text.count("http://gateway.example has not responded") == warnings
