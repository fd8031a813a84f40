"""A call has the effect that it names, once, or fails."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

import httpx
import pytest
from websockets.asyncio.server import ServerConnection, serve
from websockets.http11 import Request, Response

from diminuendo import Backoff, ConcordanceClient, ConnectionLostError, FileUpload, GatewayClient, RestClient, RestError
from diminuendo._redirects import is_same_server
from diminuendo.concordance.errors import OutcomeUnknownError

from .test_concordance import KEY
from .test_rest import Unreliable
from .testing.processes import ConcordanceProcess, GatewayProcess

URL = "http://gateway.example"
SOON = Backoff(0.001, 0.01)
Call = Callable[[RestClient], Awaitable[object]]
WRITES: dict[str, Call] = {
    "POST": lambda rest: rest.sessions.create(agent_type="echo"),
    "PATCH": lambda rest: rest.sessions.update(session_id="s", name="n"),
    "DELETE": lambda rest: rest.api_keys.delete(api_key_id="k"),
    "upload": lambda rest: rest.files.create(files=[FileUpload("a.txt", b"a")]),
}
CALLS: dict[str, Call] = {
    **WRITES,
    "list": lambda rest: rest.sessions.list(),
    "download": lambda rest: anext(rest.files.content(file_id="f")),
    "stream": lambda rest: anext(rest.sessions.events_stream(session_id="s")),
}


def problem(status: int, code: str) -> httpx.Response:
    return httpx.Response(status, json={"code": code, "detail": code}, headers={"content-type": "application/problem+json"})


async def failure(call: Call, answer: Callable[[httpx.Request], httpx.Response], *, follow_redirects: bool = False) -> RestError:
    """Returns the error of a call, which must send one request."""
    requests: list[httpx.Request] = []

    def record(request: httpx.Request) -> httpx.Response:
        requests.append(request)
        return answer(request)

    async with httpx.AsyncClient(transport=httpx.MockTransport(record), follow_redirects=follow_redirects) as http:
        with pytest.raises(RestError) as raised:
            await call(RestClient(URL, http=http, retry=SOON))
    assert len(requests) == 1
    return raised.value


async def test_an_id_never_names_another_resource(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest:
        await rest.rooms.create(id="parent", name="Parent")
        unsendable: list[Any] = ["..", ".", "", None]
        for user_id in unsendable:
            with pytest.raises(ValueError, match="userId cannot be"):
                await rest.rooms.uninvite(room_id="parent", user_id=user_id)
        for room_id in ["parent/", "parent?", "parent#", "x/../parent", "%70arent", "x/%2e%2e/parent"]:
            with pytest.raises(RestError):
                await rest.rooms.delete(room_id=room_id)
        assert (await rest.rooms.read(room_id="parent")).value["name"] == "Parent"


async def test_a_key_never_names_another_entry(concordance: ConcordanceProcess) -> None:
    async with ConcordanceClient([concordance.address], KEY) as client:
        for key in ["..", ".", ""]:
            with pytest.raises(ValueError, match="key cannot be"):
                await client.get("effects", key)
        keys = ["a", "a/../b", "a/", "%2e%2e", "a?b", "a#b"]
        for key in keys:
            await client.set("effects", key, key)
        assert {entry["key"]: entry["value"] async for entry in client.entries("effects")} == {key: key for key in keys}


@pytest.mark.parametrize("name", CALLS)
@pytest.mark.parametrize("status", [301, 302, 303, 307, 308])
async def test_a_redirect_is_an_error_that_names_its_target(name: str, status: int) -> None:
    error = await failure(CALLS[name], lambda request: httpx.Response(status, headers={"location": f"/moved{request.url.path}"}))
    assert error.status == status
    assert " to /moved/api/v1/" in error.message


@pytest.mark.parametrize("name", CALLS)
async def test_a_client_that_follows_redirects_follows_none_to_another_endpoint(name: str) -> None:
    error = await failure(CALLS[name], lambda _: httpx.Response(307, headers={"location": "/login"}), follow_redirects=True)
    assert error.status == 307


@pytest.mark.parametrize("name", WRITES)
async def test_a_write_does_not_continue_as_a_read(name: str) -> None:
    error = await failure(WRITES[name], lambda request: httpx.Response(303, headers={"location": request.url.path}), follow_redirects=True)
    assert error.status == 303


@pytest.mark.parametrize(("origin", "authorization"), [("https://gateway.example", "Bearer secret"), ("http://other.example", None)])
async def test_a_client_that_follows_redirects_repeats_the_request(origin: str, authorization: str | None) -> None:
    def answer(request: httpx.Request) -> httpx.Response:
        if str(request.url).startswith(URL):
            return httpx.Response(308, headers={"location": f"{origin}{request.url.path}"})
        assert (request.method, request.headers.get("authorization")) == ("POST", authorization)
        return httpx.Response(201, content=request.content)

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer), follow_redirects=True) as http:
        assert (await RestClient(URL, token="secret", http=http).projects.create(name="Moved")).value["name"] == "Moved"


@pytest.mark.parametrize("name", CALLS)
async def test_a_web_page_is_no_answer(name: str) -> None:
    assert (await failure(CALLS[name], lambda _: httpx.Response(200, html="<html>"))).status == 200


@pytest.mark.parametrize(("name", "status", "body"), [("POST", 200, "{}"), ("POST", 201, ""), ("POST", 201, "null"), ("DELETE", 200, "")])
async def test_a_success_that_the_operation_does_not_document_is_an_error(name: str, status: int, body: str) -> None:
    assert (await failure(CALLS[name], lambda _: httpx.Response(status, text=body))).status == status


@pytest.mark.parametrize("name", WRITES)
async def test_a_write_that_may_have_been_applied_is_not_repeated(name: str) -> None:
    error = await failure(WRITES[name], lambda _: problem(503, "CONFIG_UNAVAILABLE"))
    assert error.code == "CONFIG_UNAVAILABLE"


async def test_a_write_that_was_not_processed_is_repeated() -> None:
    answers = [httpx.Response(204), problem(429, "RATE_LIMITED"), problem(503, "SHUTTING_DOWN")]
    async with httpx.AsyncClient(transport=httpx.MockTransport(lambda _: answers.pop())) as http:
        await RestClient(URL, http=http, retry=SOON).api_keys.delete(api_key_id="k")
    assert answers == []


async def test_a_post_that_takes_no_key_is_not_repeated(gateway: GatewayProcess) -> None:
    async with httpx.AsyncClient(transport=Unreliable(1)) as http:
        rest = RestClient(gateway.url, http=http, retry=SOON)
        with pytest.raises(ConnectionLostError):
            await rest.api_keys.create(name="Once", permissions=["session:read"])
        assert [key["name"] async for key in rest.api_keys.list_all()].count("Once") == 1


async def test_a_turn_whose_id_is_none_gets_one(gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as rest, GatewayClient(gateway.url) as client:
        session_id = (await rest.sessions.create(agent_type="echo")).value["id"]
        await client.request("run_turn", {"sessionId": session_id, "text": "Hello", "clientTurnId": None})
        async for event in rest.sessions.events_stream(session_id=session_id, after_seq=0):
            if event.event == "turn_started":
                assert event.data["clientTurnId"]
                break


async def test_a_write_that_another_server_answers_has_an_unknown_outcome() -> None:
    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.read(65_536)
        writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(answer, "127.0.0.1", 0) as server:
        async with ConcordanceClient([f"127.0.0.1:{server.sockets[0].getsockname()[1]}"], "key") as client:
            with pytest.raises(OutcomeUnknownError):
                await client.rest.kv.delete(namespace="a", key="b")


async def test_a_web_socket_follows_no_redirect_to_another_origin() -> None:
    reached: asyncio.Queue[str] = asyncio.Queue()

    async def accept(_: ServerConnection) -> None:
        reached.put_nowait("other")

    def redirect(connection: ServerConnection, _: Request) -> Response:
        reached.put_nowait("old")
        response = connection.respond(307, "")
        response.headers["Location"] = f"ws://127.0.0.1:{other.sockets[0].getsockname()[1]}/ws"
        return response

    async with serve(accept, "127.0.0.1", 0) as other, serve(accept, "127.0.0.1", 0, process_request=redirect) as old:
        client = GatewayClient(f"http://127.0.0.1:{old.sockets[0].getsockname()[1]}", token="secret", reconnect=SOON)
        connecting = asyncio.ensure_future(client.connect())
        assert [await reached.get(), await reached.get()] == ["old", "old"]
        await client.close()
        await asyncio.gather(connecting, return_exceptions=True)


def test_a_web_socket_may_move_within_its_server() -> None:
    assert is_same_server("ws://a.example/ws", "ws://a.example:80/moved/ws")
    assert is_same_server("ws://a.example/ws", "wss://a.example/ws")
    assert not is_same_server("ws://a.example/ws", "wss://b.example/ws")
    assert not is_same_server("ws://a.example:8080/ws", "wss://a.example:8443/ws")
