"""Waits for long-running work."""

import httpx
import pytest

from diminuendo import RequestTimeoutError, RestClient, RestError, SyncRestClient

URL = "http://gateway.example"


def scripted(*script: str | httpx.Response | None) -> httpx.AsyncClient:
    """Gives one response after the other, and then the last one again. Text is a state, and None a lost connection."""
    left = list(script)

    def answer(_: httpx.Request) -> httpx.Response:
        step = left.pop(0) if len(left) > 1 else left[0]
        if step is None:
            raise httpx.ConnectError("Refused")
        return httpx.Response(200, json={"state": step}) if isinstance(step, str) else step

    return httpx.AsyncClient(transport=httpx.MockTransport(answer))


def problem(status: int, code: str, **fields: int) -> httpx.Response:
    body = {"status": status, "code": code, "detail": "No.", **fields}
    return httpx.Response(status, json=body, headers={"content-type": "application/problem+json"})


async def test_a_wait_returns_for_a_person_unless_it_is_until_the_final_state() -> None:
    asking = httpx.Response(200, json={"state": "working", "needsPerson": True})
    async with scripted("waiting", "future", "held", asking, "held", "stopped") as http:
        wait = RestClient(URL, http=http).landings.wait
        states = [(await wait(session_id="s", landing_id="l", until_final=final)).value["state"] for final in (False, False, True)]
    assert states == ["held", "working", "stopped"]


@pytest.mark.parametrize(("failure", "patience"), [(None, 60), (problem(429, "RATE_LIMITED", retryAfterMs=1000), 0)])
async def test_a_wait_outlasts_the_retries_of_a_read(failure: httpx.Response | None, patience: float) -> None:
    async with scripted("testing", failure, "landed") as http:
        rest = RestClient(URL, http=http, request_timeout=0.1, patience=patience, on_retry=lambda _: None)
        assert (await rest.landings.wait(session_id="s", landing_id="l")).value["state"] == "landed"


@pytest.mark.parametrize(
    ("script", "patience", "error"),
    [(["testing", None], 0, RequestTimeoutError), ([None], 600, RequestTimeoutError), ([problem(404, "NOT_FOUND")], 600, RestError)],
)
async def test_a_wait_fails_after_its_patience_without_contact_and_with_a_rejection(
    script: list[str | httpx.Response | None], patience: float, error: type[Exception]
) -> None:
    async with scripted(*script) as http:
        rest = RestClient(URL, http=http, request_timeout=0.1, patience=patience, on_retry=lambda _: None)
        with pytest.raises(error):
            await rest.landings.wait(session_id="s", landing_id="l")


def test_a_synchronous_wait_ends_with_its_time_limit() -> None:
    with SyncRestClient(URL, http=lambda: scripted("testing")) as rest, pytest.raises(RequestTimeoutError, match=r"within 0\.3 s"):
        rest.landings.wait(session_id="s", landing_id="l", timeout=0.3)
