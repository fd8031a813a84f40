"""A program that uses the SDK, for the table of transport failures."""

import asyncio
import itertools
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Mapping
from typing import Any

import httpx

from diminuendo import Backoff, ConfigClient, GatewayClient, RestClient, Retry, ServerSentEvent, StateChange


class Application:
    def __init__(self, command: Mapping[str, Any], on_stuck: Callable[[str], None]) -> None:
        """`on_stuck` is called when an attempt has failed, or the token function hangs."""
        options = command["options"]
        self._on_stuck = on_stuck
        self._url: str = command["url"]
        self._delays = Backoff(options["minDelayMs"] / 1000, options["maxDelayMs"] / 1000)
        self._http = httpx.AsyncClient(transport=Buffering()) if command.get("buffers") else None
        self._reported: list[str] = []
        """Messages of the failed attempts that the SDK has reported."""
        calls = itertools.count()

        async def token() -> str:
            if next(calls) < command["tokenHangs"]:
                on_stuck("hangs")
                await asyncio.Event().wait()
            return "a-token"

        self._shared: dict[str, Any] = {
            "token": token if "tokenHangs" in command else None,
            "request_timeout": options["requestTimeoutMs"] / 1000,
            "probe_after": options.get("probeAfterMs", 5000) / 1000,
        }
        handshake = options.get("handshakeTimeoutMs", 10_000) / 1000
        self._socket = GatewayClient(self._url, reconnect=self._delays, handshake_timeout=handshake, **self._shared)
        self._config = ConfigClient(self._url, reconnect=self._delays, handshake_timeout=handshake, **self._shared)
        self._socket.on("state", self._report)
        self._config.on("state", self._report)
        self._rest = RestClient(self._url, retry=self._delays, http=self._http, on_retry=self._report, **self._shared)

    async def use(self, command: Mapping[str, Any]) -> dict[str, list[str]]:
        async with asyncio.timeout(command["abortAfterMs"] / 1000 if "abortAfterMs" in command else None):
            await self._act(command["action"], command["sessionId"], command["text"], command.get("streams", 1))
        return {"reported": self._reported}

    async def close(self) -> None:
        await self._socket.close()
        await self._config.close()
        await self._rest.close()
        if self._http is not None:
            await self._http.aclose()

    async def _act(self, action: str, session_id: str, text: str, streams: int) -> None:
        match action:
            case "read":
                await self._rest.sessions.read(session_id=session_id)
            case "search":
                await self._rest.search.find(q=text)
            case "create":
                await self._rest.sessions.create(agent_type="echo", name=text)
            case "update":
                await self._rest.sessions.update(session_id=session_id, name=text)
            case "create_key":
                await self._rest.api_keys.create(name=text, permissions=["session:read"])
            case "stream" | "resume":
                loops = [self._rest.sessions.events_stream(session_id=session_id, after_seq=0) for _ in range(streams)]
                await asyncio.gather(*(synced(loop, 2 if action == "resume" else 1) for loop in loops))
                if streams > 1:
                    await self._rest.sessions.read(session_id=session_id)
            case "connect":
                await self._socket.connect()
            case "message":
                await _while_connecting(self._socket.connect(), self._socket.create_session(agent_type="echo", name=text))
            case "config":
                await _while_connecting(self._config.connect(), self._config.set("user", "text", text))
            case _:
                raise ValueError(f"There is no action {action}.")

    def _report(self, attempt: Retry | StateChange) -> None:
        if attempt.error is not None:
            self._reported.append(str(attempt.error))
            self._on_stuck("failed")


class Buffering(httpx.AsyncHTTPTransport):
    """Returns a response only when it is complete."""

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        response = await super().handle_async_request(request)
        await response.aread()
        return response


async def synced(loop: AsyncIterator[ServerSentEvent], times: int) -> None:
    """Reads a stream until it was up to date a number of times, and leaves it open."""
    while times > 0:
        times -= (await anext(loop)).event == "session_synced"


async def _while_connecting(connect: Coroutine[Any, Any, None], call: Awaitable[object]) -> None:
    """Makes a call without waiting for the connection."""
    connecting = asyncio.create_task(connect)
    await asyncio.sleep(0)
    connecting.cancel()
    await call
