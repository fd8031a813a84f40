"""The synchronous client, with a real gateway."""

import asyncio
import contextvars
import gc
import inspect
import io
import pickle
import sys
import threading
from collections.abc import AsyncIterator, Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import httpx
import pytest

from diminuendo import ClosedError, FileUpload, RequestTimeoutError, RestClient, RestError, ServerSentEvent, SyncRestClient

from .test_rest import SOON, Cutting, Unreliable
from .testing.processes import GatewayProcess

WAIT = 30.0


class Watched(httpx.AsyncHTTPTransport):
    """Reports when an event stream is closed, and when the transport is."""

    def __init__(self) -> None:
        super().__init__()
        self.stream_closed = threading.Event()
        self.closed = threading.Event()

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        response = await super().handle_async_request(request)
        if "text/event-stream" in response.headers["content-type"]:
            assert isinstance(response.stream, httpx.AsyncByteStream)
            response.stream = WatchedStream(response.stream, self.stream_closed)
        return response

    async def aclose(self) -> None:
        await super().aclose()
        self.closed.set()


class WatchedStream(httpx.AsyncByteStream):
    def __init__(self, stream: httpx.AsyncByteStream, closed: threading.Event) -> None:
        self._stream = stream
        self._closed = closed

    def __aiter__(self) -> AsyncIterator[bytes]:
        return aiter(self._stream)

    async def aclose(self) -> None:
        await self._stream.aclose()
        self._closed.set()


def over(transport: httpx.AsyncBaseTransport) -> Callable[[], httpx.AsyncClient]:
    return lambda: httpx.AsyncClient(transport=transport)


def until(kind: str, events: Iterable[ServerSentEvent]) -> ServerSentEvent:
    return next(event for event in events if event.event == kind)


def echo(rest: SyncRestClient, text: str) -> str:
    session_id = rest.sessions.create(agent_type="echo").value["id"]
    rest.sessions.run_turn(session_id=session_id, text=text)
    return str(until("turn_complete", rest.sessions.events_stream(session_id=session_id, after_seq=0)).data["finalText"])


def methods_of(client: object) -> dict[str, Any]:
    owners = {"": client, **{name: value for name, value in vars(client).items() if not name.startswith("_")}}
    return {
        f"{owner_name}.{name}": method
        for owner_name, owner in owners.items()
        for name, method in inspect.getmembers(owner, inspect.ismethod)
        if not name.startswith("_")
    }


def parameters_of(method: Any) -> object:
    parameters = inspect.signature(method).parameters
    # Each generic method has its own type parameters, which are never equal to those of another.
    return repr(parameters) if method.__type_params__ else parameters


async def test_it_has_the_methods_and_arguments_of_the_asynchronous_client(rest: SyncRestClient, gateway: GatewayProcess) -> None:
    async with RestClient(gateway.url) as other:
        expected = {name: parameters_of(method) for name, method in methods_of(other).items()}
    methods = methods_of(rest)
    assert "sessions.list_all" in methods and ".follow_journal" in methods
    assert {name: parameters_of(method) for name, method in methods.items()} == expected
    assert [name for name, method in methods.items() if inspect.iscoroutinefunction(method)] == []
    assert list(inspect.signature(SyncRestClient).parameters) == list(inspect.signature(RestClient).parameters)


def test_a_lost_answer_takes_effect_once_and_pages_are_loaded_on_demand(gateway: GatewayProcess) -> None:
    transport = Unreliable(2)
    with SyncRestClient(gateway.url, http=over(transport), retry=SOON) as rest:
        created = [rest.sessions.create(agent_type="echo", name="Paged synchronously") for _ in range(3)]
        assert [session.is_replayed for session in created] == [True, False, False]
        transport.requests.clear()
        sessions = rest.sessions.list_all(limit=2, query="Paged synchronously")
        first = next(sessions)
        assert len(transport.requests) == 1
        assert sorted(session["id"] for session in [first, *sessions]) == sorted(session.value["id"] for session in created)


def test_a_stream_that_is_cut_off_yields_each_event_once(gateway: GatewayProcess) -> None:
    transport = Cutting()
    with SyncRestClient(gateway.url, http=over(transport), retry=SOON) as rest:
        session_id = rest.sessions.create(agent_type="echo").value["id"]
        events = rest.sessions.events_stream(session_id=session_id, after_seq=0)
        seen: list[int] = []
        for number in range(4):
            rest.sessions.run_turn(session_id=session_id, text=f"Turn {number}", when_busy="queue")
            for event in events:
                if "seq" in event.data and "ts" in event.data:
                    seen.append(event.data["seq"])
                if event.event == "turn_complete":
                    break
        assert seen == list(range(1, len(seen) + 1))
        assert len(transport.requests) > 1


def test_a_loop_ends_with_its_stream(rest: SyncRestClient) -> None:
    session_id = rest.sessions.create(agent_type="echo").value["id"]
    events = rest.sessions.events_stream(session_id=session_id)
    until("session_synced", events)
    rest.sessions.delete(session_id=session_id)
    assert [event.event for event in events][-1] == "session_deleted"


def test_files_are_uploaded_and_downloaded(rest: SyncRestClient) -> None:
    content = bytes(range(256)) * 4096
    file_id = rest.files.create(files=[FileUpload("large.bin", io.BytesIO(content))]).value["id"]
    pieces = list(rest.files.content(file_id=file_id))
    assert len(pieces) > 1 and b"".join(pieces) == content
    session_id = rest.sessions.create(agent_type="echo").value["id"]
    rest.session_files.save(session_id=session_id, path="a.txt", data=b"saved")
    assert b"".join(rest.session_files.download(session_id=session_id, path="a.txt")) == b"saved"


def test_errors_are_raised_in_the_caller(rest: SyncRestClient) -> None:
    missing = "00000000-0000-4000-8000-000000000000"
    with pytest.raises(RestError, match="SESSION_NOT_FOUND"):
        rest.sessions.read(session_id=missing)
    with pytest.raises(RestError, match="SESSION_NOT_FOUND"):
        next(rest.sessions.events_stream(session_id=missing))
    with pytest.raises(ValueError, match="sessionId"):
        rest.sessions.read(session_id="..")


@pytest.mark.parametrize(
    "error", [RestError(404, {"code": "NOT_FOUND", "detail": "No."}), RequestTimeoutError("Late."), ClosedError("Over.")]
)
def test_an_error_can_be_passed_to_another_process(error: Exception) -> None:
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), str(copy), vars(copy)) == (type(error), str(error), vars(error))


@pytest.mark.parametrize("http", [httpx.Client, "an instance"])
def test_wrong_arguments_are_rejected_at_once(http: Any) -> None:
    with pytest.raises(TypeError, match="httpx.AsyncClient"):
        SyncRestClient("http://127.0.0.1:1", http=http)
    with pytest.raises(ValueError):
        SyncRestClient("not a URL")


def test_the_journal_and_the_audit_are_followed(rest: SyncRestClient) -> None:
    subject = f"sessions/{rest.sessions.create(agent_type='echo').value['id']}"
    assert next(rest.follow_journal(after=0, subject=subject))["type"] == "session.created"
    assert next(rest.follow_audit(after=0, subject=subject))["type"] == "session.created"


def test_threads_share_a_client(rest: SyncRestClient) -> None:
    texts = [f"Thread {number}" for number in range(8)]
    with ThreadPoolExecutor(len(texts)) as pool:
        assert list(pool.map(lambda text: echo(rest, text), texts)) == texts


async def test_it_works_inside_a_running_event_loop(rest: SyncRestClient) -> None:
    loop = asyncio.get_running_loop()
    assert echo(rest, "In a notebook") == "In a notebook"
    assert asyncio.get_running_loop() is loop


def test_leaving_a_loop_closes_its_connection_and_dropping_the_client_all(gateway: GatewayProcess) -> None:
    transport = Watched()
    rest = SyncRestClient(gateway.url, http=over(transport))
    sessions = rest.sessions
    del rest
    gc.collect()
    for _ in sessions.events_stream(session_id=sessions.create(agent_type="echo").value["id"]):
        assert not transport.stream_closed.is_set()
        break
    assert transport.stream_closed.wait(WAIT)
    assert not transport.closed.is_set()
    del sessions
    assert transport.closed.wait(WAIT)


def test_close_ends_the_loops_of_other_threads_and_rejects_later_calls(gateway: GatewayProcess) -> None:
    transport = Watched()
    rest = SyncRestClient(gateway.url, http=over(transport))
    events = rest.sessions.events_stream(session_id=rest.sessions.create(agent_type="echo").value["id"])
    until("session_synced", events)
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(list, events)
        rest.sessions.list()
        rest.close()
        assert isinstance(waiting.exception(WAIT), ClosedError)
    assert transport.closed.is_set()
    rest.close()
    with pytest.raises(ClosedError):
        rest.sessions.list()


def test_a_token_function_may_block_and_sees_the_context_of_its_caller(rest: SyncRestClient, gateway: GatewayProcess) -> None:
    user = contextvars.ContextVar[str]("user")
    transport = Unreliable(0)

    def token() -> str:
        # This call needs the event loop while the function blocks.
        return f"{user.get()}-{echo(rest, 'token')}"

    user.set("maria")
    with SyncRestClient(gateway.url, token=token, http=over(transport)) as client:
        client.sessions.list()
    assert transport.requests[0].headers["authorization"] == "Bearer maria-token"


def test_a_token_function_that_exits_does_not_stop_other_clients(rest: SyncRestClient, gateway: GatewayProcess) -> None:
    with SyncRestClient(gateway.url, token=lambda: sys.exit("No token.")) as client, pytest.raises(SystemExit, match="No token"):
        client.sessions.list()
    assert echo(rest, "Still here") == "Still here"


def test_a_call_from_the_event_loop_of_the_client_fails_instead_of_hanging(rest: SyncRestClient, gateway: GatewayProcess) -> None:
    async def hook(_: httpx.Request) -> None:
        rest.sessions.list()

    with SyncRestClient(gateway.url, http=lambda: httpx.AsyncClient(event_hooks={"request": [hook]})) as client:
        with pytest.raises(RuntimeError, match="its own event loop"):
            client.sessions.list()
