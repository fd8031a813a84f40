"""Requests that wait for the end of a turn."""

import asyncio

import httpx
import pytest

from diminuendo import Backoff, RequestTimeoutError, RestClient, RestError, SyncRestClient

URL = "http://gateway.example"


async def test_a_turn_is_awaited_in_several_requests_with_one_key_beyond_the_time_limit() -> None:
    requests: list[httpx.Request] = []

    async def answer(request: httpx.Request) -> httpx.Response:
        requests.append(request)
        if len(requests) <= 2:
            await asyncio.sleep(len(requests) - 1)
            return httpx.Response(202, json={"status": "running"})
        if len(requests) == 3:
            return httpx.Response(504, html="Gateway Timeout")
        return httpx.Response(200, json={"output": 3})

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        result = await RestClient(URL, http=http, request_timeout=0.9, probe_after=0.1).turns.run(text="Count")
    assert result["output"] == 3
    assert [request.headers["prefer"] for request in requests] == ["wait=0", *["wait=1"] * 3]
    assert len({request.headers["idempotency-key"] for request in requests}) == 1
    assert requests[1].extensions["timeout"]["read"] > 1


async def test_a_slow_request_reports_its_progress_until_it_has_a_result() -> None:
    answers = [
        httpx.Response(202, json={"step": "Pushing"}, headers={"content-type": "application/vnd.diminuendo.progress+json"}),
        httpx.Response(200, json={"commit": "a", "branch": "b"}),
    ]
    steps: list[str] = []
    async with httpx.AsyncClient(transport=httpx.MockTransport(lambda _: answers.pop(0))) as http:
        rest = RestClient(URL, http=http, on_progress=lambda progress: steps.append(progress["step"]))
        result = await rest.session_pull_requests.push(session_id="s", commit="a")
    assert (result["branch"], steps) == ("b", ["Pushing"])


def test_a_caller_who_sets_the_preference_gets_the_running_turn_and_an_error_has_it(rest: SyncRestClient) -> None:
    def run(prefer: str) -> str:
        result = rest.turns.run(agent_type="coding-agent", text="Greet", permissions="ask", idempotency_key="waits", prefer=prefer)
        return result["sessionId"]

    session_id = run("wait=0")
    rest.sessions.stop(session_id=session_id)
    with pytest.raises(RestError) as raised:
        run("wait=60")
    assert raised.value.code == "TURN_STOPPED"
    assert raised.value.turn is not None
    assert raised.value.turn["sessionId"] == session_id
    assert str(raised.value).endswith(f"(session {session_id}, idempotency key waits)")


@pytest.mark.parametrize(("is_accepted", "patience"), [(True, 600), (True, 0), (False, 600)])
async def test_a_call_waits_only_for_a_known_gateway(is_accepted: bool, patience: float, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("diminuendo.rest.requester.MIN_WAIT", 0)
    answers = [httpx.Response(202, json={"sessionId": "s"}) if is_accepted else None, *[None] * 9, httpx.Response(200, json={"output": 3})]

    def answer(_: httpx.Request) -> httpx.Response:
        if (response := answers.pop(0)) is None:
            raise httpx.ConnectError("Refused.")
        return response

    async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
        call = RestClient(URL, http=http, patience=patience, retry=Backoff(0.001, 0.001)).turns.run(text="Count", idempotency_key="k")
        if is_accepted and patience:
            assert (await call)["output"] == 3
            return
        with pytest.raises(RequestTimeoutError, match="idempotency key k") as raised:
            await call
    assert raised.value.session_id == ("s" if is_accepted else None)


async def test_a_conflict_after_a_lost_response_is_reported_once_no_attempt_is_running() -> None:
    problem = {"status": 409, "code": "CONFLICT", "detail": "It exists.", "instance": "r"}
    running = {**problem, "retryAfterMs": 1}
    headers = {"content-type": "application/problem+json"}
    answers = [httpx.Response(504, html="Gateway Timeout")]
    answers += [httpx.Response(409, json=body, headers=headers) for body in (problem, running, running, problem)]
    async with httpx.AsyncClient(transport=httpx.MockTransport(lambda _: answers.pop(0))) as http:
        with pytest.raises(RestError, match="It exists"):
            await RestClient(URL, http=http, retry=Backoff(0.001, 0.001)).sessions.create()
    assert answers == []
