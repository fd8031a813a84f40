"""Requests to a cluster."""

import json
from collections.abc import AsyncIterator
from dataclasses import replace

import httpx

from .._http import HttpClients
from .._requester import Answer, Request, json_of
from .._retry_policy import retry_policy_of
from .attempts import Plan, make_call
from .errors import AnswerLostError, ConcordanceConnectionError, ConcordanceError, error_of_body, unreachable
from .nodes import Destination, Nodes
from .own_writes import CATCH_UP, OwnWrites, Subject

CONNECT_TIMEOUT = 1.0
"""Time limit for connecting to a node, in seconds."""
NOT_SENT = (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout)
ENTRIES_PATH = "/api/v1/kv/{namespace}"
CHANGES_PATH = "/api/v1/changes"
CLUSTER_PATH = "/api/v1/cluster/"
CONSISTENT_PATHS = (ENTRIES_PATH, "/api/v1/namespaces", CLUSTER_PATH)
"""Prefixes of the paths whose reads take a consistency."""


class NodeRequester:
    """Sends requests: writes and linearizable reads to the leader, other reads to any node."""

    def __init__(
        self, http: HttpClients, nodes: Nodes, own_writes: OwnWrites, api_key: str, timeout: float, *, is_forced: bool = False
    ) -> None:
        """`is_forced`: whether to repeat writes whose response was lost, although they may take effect twice."""
        self._http = http
        self._nodes = nodes
        self._own_writes = own_writes
        self._api_key = api_key
        self._timeout = timeout
        self._is_forced = is_forced

    async def request(self, request: Request) -> Answer:
        is_read = request.method == "GET"
        subject: Subject = "members" if request.path.startswith(CLUSTER_PATH) else "entries"
        if not is_read:
            self._own_writes.add(subject)
        elif request.path.startswith(CONSISTENT_PATHS):
            request = replace(request, query=self._own_writes.with_consistency(subject, request.query))
        retry_policy = retry_policy_of("read" if is_read else "cas", {**request.query, **(request.body or {})})
        plan = Plan(
            request.name,
            goes_to_leader=not is_read or request.query.get("consistency") == "linearizable",
            retry_policy="forced" if retry_policy == "never" and self._is_forced else retry_policy,
            timeout=self._timeout,
            answer_time=request.query.get("waitMs", 0) / 1000,
        )

        async def attempt(destination: Destination, time_limit: float) -> Answer:
            if request.path == CHANGES_PATH and self._own_writes.has(subject):
                catch_up = Request("GET", ENTRIES_PATH, {"namespace": request.query["namespace"]}, CATCH_UP)
                await self._send(catch_up, destination.address, time_limit - plan.answer_time)
            # Only calls for the leader can be forwarded.
            forward = {"forward": destination.is_forwarding} if plan.goes_to_leader else {}
            return await self._send(replace(request, query={**request.query, **forward}), destination.address, time_limit)

        return await make_call(self._nodes, plan, attempt)

    async def read(self, request: Request) -> AsyncIterator[bytes]:
        # A response that has started cannot continue on another node.
        address = self._nodes.destination(False).address
        url = self._nodes.url("http", address, request.target)
        http = await self._http.current()
        try:
            async with http.stream(request.method, url, params=request.query, headers=self._headers(), timeout=self._timeout) as response:
                if response.status_code not in request.statuses:
                    raise _rejection(address, response, await response.aread())
                async for piece in response.aiter_bytes():
                    yield piece
        except httpx.TransportError as error:
            raise unreachable(address, _text_of(error)) from error

    def _headers(self) -> dict[str, str]:
        return {"authorization": f"Bearer {self._api_key}"}

    async def _send(self, request: Request, address: str, time_limit: float) -> Answer:
        content = request.content
        headers = {**request.headers, **self._headers()}
        if content is not None:
            headers["content-type"] = "application/json"
        timeout = httpx.Timeout(max(time_limit, 0.001), connect=min(CONNECT_TIMEOUT, max(time_limit, 0.001)))
        url = self._nodes.url("http", address, request.target)
        http = await self._http.current()
        try:
            response = await http.request(request.method, url, params=request.query, headers=headers, content=content, timeout=timeout)
        except NOT_SENT as error:
            raise unreachable(address, _text_of(error)) from error
        except httpx.TransportError as error:
            raise AnswerLostError(f"The response of {address} was lost: {_text_of(error)}.") from error
        if response.status_code not in request.statuses:
            raise _rejection(address, response, response.content)
        try:
            return Answer(response.status_code, json_of(response.status_code, response.content), response.headers)
        except ValueError as error:
            raise AnswerLostError(f"{address} responded with a body that is not JSON.") from error


def _rejection(address: str, response: httpx.Response, body: bytes) -> ConcordanceError | ConcordanceConnectionError:
    try:
        error = error_of_body(json.loads(body))
    except ValueError:
        error = None
    # The response is not from Concordance, so the outcome is unknown.
    return error or AnswerLostError(f"{address} responded with status {response.status_code}.")


def _text_of(error: Exception) -> str:
    return str(error) or type(error).__name__
